package io.craton.hsm.core.mechanism;

/** Why approved mode refuses an operation of a mechanism. */
public enum ModeRestriction {
    SHA_1("SHA-1 is allowed only as a digest"),
    HASHED_OUTSIDE("signatures over a supplied hash need a token whose policy allows prehashed-signing"),
    KEY_TRANSPORT("only AES-KW, AES-KWP and RSA-OAEP may wrap keys, and RSA may encrypt only with OAEP"),
    STATEFUL_SIGNING("SP 800-208 allows only hardware modules to create stateful keys and signatures"),
    ALGORITHM("approved mode does not include the algorithm");

    private final String reason;

    ModeRestriction(String reason) {
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }
}
