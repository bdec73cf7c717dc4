package io.craton.hsm.ops.cert.policy;

import io.craton.hsm.core.token.TokenLimits;

/** The sensitive security parameters of a node. */
enum Ssp {
    SECRET_KEY(
            "Application secret key",
            "Encryption, authentication and key wrapping for applications",
            "112 to 4096 bits",
            "112 to 256 bits",
            "Symmetric Key"),
    PRIVATE_KEY(
            "Application private key",
            "Signing, key agreement and key unwrapping for applications",
            "RSA 2048 to 4096 bits, P-256, P-384",
            "112 to 192 bits",
            "Signature Generation Key"),
    PUBLIC_KEY(
            "Application public key",
            "Signature verification and key wrapping for applications",
            "RSA 2048 to 4096 bits, P-256, P-384",
            "112 to 192 bits",
            "Signature Verification Key"),
    SHARED_SECRET(
            "ECDH shared secret",
            "Input of the key derivation after ECDH",
            "256 or 384 bits",
            "128 or 192 bits",
            "Shared Secret"),
    PASSWORD(
            "Application password",
            "Input of PBKDF2",
            "At least 112 bits",
            "Depends on the chosen value",
            "Authentication Data"),
    PIN(
            "PIN",
            "Authenticates the user or security officer of a token",
            TokenLimits.MIN_PIN_BYTES + " to " + TokenLimits.MAX_PIN_BYTES + " bytes",
            "Depends on the chosen value",
            "Authentication Data"),
    PIN_KEY(
            "PIN key",
            "Derived from a PIN with PBKDF2; wraps the data key of the token",
            "256 bits",
            "Same as the PIN",
            "Derived Key"),
    DATA_KEY("Data key of a token", "Seals the private objects of the token", "256 bits", "256 bits", "Symmetric Key"),
    CLUSTER_KEY(
            "Cluster key",
            "Seals the journal, backups and the keys that nodes lease to each other",
            "256 bits",
            "256 bits",
            "Symmetric Key"),
    ATTESTATION_KEY("Attestation key", "Signs statements about keys", "P-256", "128 bits", "Signature Generation Key"),
    RECOVERY_SECRET(
            "Passphrase or share",
            "Opens a protected cluster key file, a token backup or a key file",
            "Variable; 256 bits for shares",
            "Depends on the chosen value",
            "Authentication Data"),
    TLS_KEY(
            "TLS private key of a node",
            "Authenticates the node to other nodes, and certifies the keys in memory that its listeners use",
            "Depends on the certificate",
            "Depends on the certificate",
            "Signature Generation Key"),
    OPERATOR_SECRET(
            "Operator credential",
            "An operator's password, one-time code or session token",
            "Variable; 256 bits for sessions",
            "Depends on the chosen value",
            "Authentication Data"),
    ENTROPY("Entropy input", "Seeds the generator", "512 bits", "256 bits", "Entropy Input"),
    DRBG_STATE(
            "DRBG state",
            "The state of the embedded module's generator",
            "Defined by the embedded module",
            "256 bits",
            "DRBG Internal State");

    private final String title;
    private final String purpose;
    private final String size;
    private final String strength;
    private final String type;

    Ssp(String title, String purpose, String size, String strength, String type) {
        this.title = title;
        this.purpose = purpose;
        this.size = size;
        this.strength = strength;
        this.type = type;
    }

    String title() {
        return title;
    }

    String purpose() {
        return purpose;
    }

    String size() {
        return size;
    }

    String strength() {
        return strength;
    }

    /** The CMVP's term for the type, if it has one. */
    String type() {
        return type;
    }

    String category() {
        return this == PUBLIC_KEY ? "Public Key" : "CSP";
    }
}
