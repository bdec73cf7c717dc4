package io.craton.hsm.core.tls;

/** The purpose of a certificate. */
public enum TlsUse {
    /** Between nodes, in both directions. The certificate must be issued by one of the configured CAs. */
    NODE("node"),
    /** For operators. The configured CAs issue the certificates of operators, and another CA may issue the node's. */
    ADMIN("admin"),
    /** For applications on other machines. Like {@link #ADMIN}, with the CAs of applications. */
    GATEWAY("gateway"),

    /** Like {@link #GATEWAY}, for a KMIP port that has a certificate of its own. */
    KMIP("kmip");

    private final String word;

    TlsUse(String word) {
        this.word = word;
    }

    /** The name in responses of the administration API. */
    public String word() {
        return word;
    }
}
