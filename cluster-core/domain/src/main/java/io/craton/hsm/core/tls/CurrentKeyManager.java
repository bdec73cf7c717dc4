package io.craton.hsm.core.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the current certificate regardless of the issuers that the peer lists, because that list may be older than
 * the peer's trust store. An alias identifies one version of the material, so a handshake during a renewal never mixes
 * two versions. Thread-safe.
 */
final class CurrentKeyManager extends X509ExtendedKeyManager {
    /** Gets the types of key that the handshake can use. */
    private final Function<List<String>, TlsMaterial> current;

    /** The last two versions chosen; handshakes with older ones have long ended. The list is immutable. */
    private volatile List<TlsMaterial> recent = List.of();

    CurrentKeyManager(Function<List<String>, TlsMaterial> current) {
        this.current = current;
    }

    private synchronized @Nullable String choose(String... keyTypes) {
        TlsMaterial material = current.apply(List.of(keyTypes));
        if (recent.isEmpty() || recent.getFirst() != material) {
            recent = recent.isEmpty() ? List.of(material) : List.of(material, recent.getFirst());
        }
        return List.of(keyTypes).contains(material.certificate().getPublicKey().getAlgorithm())
                ? material.alias()
                : null;
    }

    private @Nullable TlsMaterial named(@Nullable String alias) {
        return recent.stream()
                .filter(material -> material.alias().equals(alias))
                .findFirst()
                .orElse(null);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return choose(keyType);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return choose(keyType);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return aliases(keyType);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return aliases(keyType);
    }

    private String @Nullable [] aliases(String keyType) {
        String alias = choose(keyType);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(@Nullable String alias) {
        TlsMaterial material = named(alias);
        return material == null ? null : material.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(@Nullable String alias) {
        TlsMaterial material = named(alias);
        return material == null ? null : material.key();
    }
}
