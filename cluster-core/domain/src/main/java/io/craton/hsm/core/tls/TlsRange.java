package io.craton.hsm.core.tls;

import java.security.Security;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The versions and cipher suites that the KMIP port accepts. Each range includes the ones before it. */
public enum TlsRange {
    TLS_1_3("TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256"),

    /** As in TLS 1.3: only forward secrecy and authenticated encryption. */
    TLS_1_2(withEcdhe("AES_256_GCM_SHA384", "AES_128_GCM_SHA256", "CHACHA20_POLY1305_SHA256")),

    /** SP 800-52 still allows these. */
    CBC(withEcdhe("AES_256_CBC_SHA384", "AES_128_CBC_SHA256", "AES_256_CBC_SHA", "AES_128_CBC_SHA")),

    /** The suites of KMIP's profiles. They have no forward secrecy, and SP 800-131A disallows their RSA padding. */
    RSA_KEY_EXCHANGE(
            "TLS_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_RSA_WITH_AES_256_CBC_SHA256",
            "TLS_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_RSA_WITH_AES_256_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA");

    private static final String DISABLED = "jdk.tls.disabledAlgorithms";

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> added;

    TlsRange(String... added) {
        this.added = List.of(added);
    }

    private static String[] withEcdhe(String... ciphers) {
        return Stream.of("ECDSA", "RSA")
                .flatMap(key -> Stream.of(ciphers).map(it -> "TLS_ECDHE_" + key + "_WITH_" + it))
                .toArray(String[]::new);
    }

    public List<String> protocols() {
        return this == TLS_1_3 ? List.of("TLSv1.3") : List.of("TLSv1.3", "TLSv1.2");
    }

    /** The preferred one first. */
    public List<String> suites() {
        return Stream.of(values())
                .limit(ordinal() + 1L)
                .flatMap(it -> it.added.stream())
                .toList();
    }

    /**
     * Lets this process use the range. The JDK can allow the RSA key exchange only for a whole process, so this also takes
     * it out of the suites that all other connections get by default. Call it before anything uses TLS, because the JDK
     * reads these settings only once.
     */
    public void allowInThisProcess() {
        if (this == RSA_KEY_EXCHANGE) {
            for (String side : List.of("jdk.tls.client.cipherSuites", "jdk.tls.server.cipherSuites")) {
                System.getProperties().putIfAbsent(side, String.join(",", CBC.suites()));
            }
            Security.setProperty(
                    DISABLED,
                    Stream.of(Security.getProperty(DISABLED).split(",", -1))
                            .filter(it -> !it.strip().equals("TLS_RSA_*"))
                            .collect(Collectors.joining(",")));
        }
    }
}
