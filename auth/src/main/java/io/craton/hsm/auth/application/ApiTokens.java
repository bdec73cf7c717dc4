package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.SecretKind;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;

/**
 * The text of API tokens: {@code craton_api_}, a public ID, an underscore, and 256 random bits, both in hexadecimal. That
 * many bits cannot be guessed, so a plain SHA-256 digest protects the stored form.
 */
public final class ApiTokens {
    /** Lets secret scanners find a token. */
    static final String PREFIX = "craton_api_";

    private static final int ID_BYTES = 8;
    private static final int ID_END = PREFIX.length() + 2 * ID_BYTES;

    private ApiTokens() {}

    public static IssuedSecret issue(SecureRandom random, Instant expires) {
        String id = IssuedSecret.hex(random, ID_BYTES);
        String token = text(id, IssuedSecret.hex(random, IssuedSecret.RANDOM_BYTES));
        return new IssuedSecret(token, stored(id, token, expires));
    }

    /** The credential for a token that a person has chosen, and that may be easy to guess. Only for development mode. */
    public static Credential.Generated chosen(String token, Instant expires) {
        return stored(idOfChosen(token), token, expires);
    }

    private static Credential.Generated stored(String id, String token, Instant expires) {
        return new Credential.Generated(
                SecretKind.API_TOKEN, id, BearerCredentials.digest(token), expires.toEpochMilli());
    }

    /** A chosen token contains no ID, so the ID is the start of its digest. */
    static String idOfChosen(String token) {
        return BearerCredentials.digest(token).toHex().substring(0, 2 * ID_BYTES);
    }

    static boolean isChosen(Credential credential) {
        return credential instanceof Credential.Generated it
                && it.kind() == SecretKind.API_TOKEN
                && it.verifier().toHex().startsWith(it.id());
    }

    static String text(String id, String secret) {
        return PREFIX + id + "_" + secret;
    }

    /** Empty unless the text has the prefix and the length of a token. */
    static String idOf(String token) {
        return token.startsWith(PREFIX) && token.length() == ID_END + 1 + 2 * IssuedSecret.RANDOM_BYTES
                ? token.substring(PREFIX.length(), ID_END)
                : "";
    }

    /** Compares in constant time. */
    static void verify(Credential.Generated stored, String token) throws InvalidProof {
        if (!MessageDigest.isEqual(
                BearerCredentials.digest(token).toByteArray(), stored.verifier().toByteArray())) {
            throw new InvalidProof("wrong secret for the " + stored.describe());
        }
    }
}
