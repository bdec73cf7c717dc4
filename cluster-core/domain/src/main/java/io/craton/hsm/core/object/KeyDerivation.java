package io.craton.hsm.core.object;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;

/**
 * Whether a key works only through subkeys, one for each context that a caller names. A subkey is HKDF-SHA256 (RFC 5869)
 * of the key's value, without a salt and with the context as its information, as in Vault's Transit engine.
 */
public enum KeyDerivation {
    NONE(0),
    CONTEXT(1),
    /**
     * Also gives equal plaintexts of a context equal ciphertexts. The IV is the start of the plaintext's HMAC-SHA256, under
     * the 32 bytes that HKDF gives after the subkey.
     */
    CONVERGENT(2);

    private final long number;

    KeyDerivation(long number) {
        this.number = number;
    }

    /** @param key a secret or private key */
    public static KeyDerivation of(Attributes key) {
        long number = key.number(AttributeType.VENDOR_DERIVATION).orElse(NONE.number);
        return number == NONE.number ? NONE : number == CONVERGENT.number ? CONVERGENT : CONTEXT;
    }

    /** The value of CKA_VENDOR_DERIVATION. It is persisted. */
    public long number() {
        return number;
    }

    /** Whether keys of the type can have it. Of the Edwards curves, only Ed25519 works. */
    public boolean suits(KeyType type) {
        return this == NONE
                || type == KeyType.AES
                || type == KeyType.CHACHA20
                || (this == CONTEXT && type == KeyType.EC_EDWARDS);
    }

    /** Whether the subkey of a context can do this. */
    public static boolean serves(Mechanism mechanism, Operation operation) {
        return switch (mechanism.algorithm()) {
            case AES_GCM, CHACHA20_POLY1305 -> operation == Operation.ENCRYPT || operation == Operation.DECRYPT;
            case EDDSA -> true;
            default -> false;
        };
    }
}
