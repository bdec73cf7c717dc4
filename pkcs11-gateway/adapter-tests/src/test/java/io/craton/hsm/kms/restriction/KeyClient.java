package io.craton.hsm.kms.restriction;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;

/**
 * One caller of one interface. A method returns if the call was acknowledged and its result is right. It throws {@link
 * Refused} for a refusal in the protocol's own format, and {@link NotOffered} if the protocol has no such call. Anything
 * else, such as an outage or a wrong plaintext, fails the test.
 */
interface KeyClient {
    int CURRENT = 0;

    /** The plaintext, message or digest of every call. */
    byte[] DATA = "thirty-two bytes of private data".getBytes(UTF_8);

    enum Interface {
        NATIVE("Native"),
        VAULT("Vault"),
        AWS("AWS"),
        XKS("XKS"),
        AZURE("Azure"),
        EKM("EKM"),
        KMIP("KMIP"),
        PKCS11("PKCS#11"),
        OPERATOR("Operator");

        final String title;

        Interface(String title) {
            this.title = title;
        }
    }

    final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refused(String answer) {
            super(answer);
        }
    }

    final class NotOffered extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** A ciphertext or signature, with all that its client keeps beside it. */
    interface Output {
        /** Decrypts or verifies it through the interface that made it. The key may have another name by now. */
        void check(String name);
    }

    /** Generates an AES-256 key that encrypts and decrypts. */
    default void create(String name) {
        throw new NotOffered();
    }

    /** With AES-GCM, unless the protocol lacks it. */
    default Output encrypt(String name) {
        throw new NotOffered();
    }

    default Output encrypt(String name, int version) {
        throw new NotOffered();
    }

    default void encryptWithCbc(String name) {
        throw new NotOffered();
    }

    default Output sign(String name) {
        throw new NotOffered();
    }

    /** Reads the value of the first version of an AES key. */
    default void export(String name) {
        throw new NotOffered();
    }

    /** Reads the first version of a secret. */
    default void read(String name) {
        throw new NotOffered();
    }

    default void rotate(String name) {
        throw new NotOffered();
    }

    /** Destroys the key, with all steps that the protocol needs, but lifts no restriction. */
    default void destroy(String name) {
        throw new NotOffered();
    }

    /** Destroys the oldest version that is left, which has this number. */
    default void destroyOldest(String name, int version) {
        throw new NotOffered();
    }

    default void rename(String name, String newName) {
        throw new NotOffered();
    }

    /** Sets one tag, and keeps the others. */
    default void tag(String name, String tag, String value) {
        throw new NotOffered();
    }

    default void untag(String name, String tag) {
        throw new NotOffered();
    }

    default Map<String, String> tags(String name) {
        throw new NotOffered();
    }
}
