package io.craton.hsm.core.tls;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files with TLS material. All are PEM except the revocation lists.
 *
 * @param authorities one or more CA certificates; a certificate issued by any of them is trusted. Null only for a
 *     listener that trusts no CA, but only {@linkplain EnrolledClients enrolled clients}
 * @param certificate the certificate to present, followed by any intermediate certificates; a node's certificate has
 *     the node's address as a subject alternative name
 * @param privateKey its key, in unencrypted PKCS#8
 * @param revocationLists DER, one for each CA in a path; a certificate that no current list covers is refused like a
 *     revoked one. If empty, revocation is not checked
 */
public record TlsFiles(@Nullable Path authorities, Path certificate, Path privateKey, List<Path> revocationLists) {
    public TlsFiles {
        revocationLists = List.copyOf(revocationLists);
    }

    public TlsFiles(Path authorities, Path certificate, Path privateKey) {
        this(authorities, certificate, privateKey, List.of());
    }
}
