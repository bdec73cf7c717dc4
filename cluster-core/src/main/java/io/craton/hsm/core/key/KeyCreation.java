package io.craton.hsm.core.key;

/**
 * Says that the objects of a request are one new key. The token then refuses them if another key has their label or ID,
 * which PKCS#11 does not require, and keys without an ID get a random one.
 *
 * @param firstVersion above 1 for a key whose older versions were destroyed in another system. The label must then not
 *     end like that of the version.
 */
public record KeyCreation(int firstVersion) {
    /** A key that begins with version 1. */
    public static final KeyCreation DEFAULT = new KeyCreation(1);

    public KeyCreation {
        if (firstVersion < 1) {
            throw new IllegalArgumentException("first version " + firstVersion);
        }
    }
}
