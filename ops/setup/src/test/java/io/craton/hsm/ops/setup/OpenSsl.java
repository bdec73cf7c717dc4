package io.craton.hsm.ops.setup;

import io.craton.hsm.core.Shell;
import java.nio.file.Path;

/** The verdict of an independent implementation on certificates and revocation lists. */
public final class OpenSsl {
    public static final String OK = ": OK";
    public static final String REVOKED = "certificate revoked";

    /** {@code openssl crl} reads only the first list of a file, so the file is split at its outermost structures. */
    private static final String VERIFY = """
            lists() {
                for offset in $(openssl asn1parse -inform DER -in "$1" | sed -n 's/^ *\\([0-9]*\\):d=0 .*/\\1/p'); do
                    tail -c "+$((offset + 1))" "$1" | openssl crl -inform DER
                done
            }
            openssl verify -x509_strict -auth_level 2 -crl_check -no-CApath -no-CAstore -CAfile "$1.pem" \\
                -CRLfile <(lists "$1.crl") "${@:3}" "$2" 2>&1 || true
            """;

    private OpenSsl() {}

    /** The output of {@code openssl verify} with the files {@code authority}.pem and {@code authority}.crl. */
    public static String verify(Path authority, Path certificate, String... options) {
        String[] command = new String[6 + options.length];
        String[] first = {"bash", "-c", VERIFY, "bash", authority.toString(), certificate.toString()};
        System.arraycopy(first, 0, command, 0, first.length);
        System.arraycopy(options, 0, command, first.length, options.length);
        return Shell.run(command);
    }
}
