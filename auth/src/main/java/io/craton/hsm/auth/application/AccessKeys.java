package io.craton.hsm.auth.application;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.totp.Base32;
import io.craton.hsm.core.FifoCache;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.SecretKind;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Issues access keys, and verifies the requests that are signed with them. The ID is {@code CRAT} and 16 characters of
 * Base32, and the secret has a prefix and 256 random bits in Base32. AWS accepts both for an external key store. Thread-safe.
 */
public final class AccessKeys {
    /** Only keys that have verified a request are kept. */
    static final int MAX_SIGNING_KEYS = 4_096;

    /** Bounds the bytes that are kept for a signing key, and the work to derive it. */
    private static final Pattern SCOPE = Pattern.compile("[0-9]{8}/[^/]{0,128}/[^/]{1,64}/aws4_request");

    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int RANDOM_ID_CHARS = 16;

    private record Scoped(String id, Octets verifier, String scope) {}

    private final BiFunction<byte[], byte[], Octets> seal;
    private final BiFunction<Octets, byte[], Optional<byte[]>> open;
    private final FifoCache<Scoped, SigningKey> signingKeys = new FifoCache<>(MAX_SIGNING_KEYS);

    /**
     * @param seal encrypts a secret with its {@link #context} under a key that all nodes have
     * @param open the reverse
     */
    public AccessKeys(BiFunction<byte[], byte[], Octets> seal, BiFunction<Octets, byte[], Optional<byte[]>> open) {
        this.seal = seal;
        this.open = open;
    }

    /** Binds a sealed secret to its ID. */
    public static byte[] context(String id) {
        return id.getBytes(StandardCharsets.US_ASCII);
    }

    public IssuedSecret issue(SecureRandom random, Instant expires) {
        byte[] bits = new byte[IssuedSecret.RANDOM_BYTES];
        random.nextBytes(bits);
        String secret = secretOf(bits);
        return new IssuedSecret(secret, stored(id(random.ints(0, BASE32.length())), secret, expires));
    }

    /** Wipes the bits. */
    static String secretOf(byte[] bits) {
        String secret = PastedSecrets.ACCESS_KEY_PREFIX + Base32.encode(bits);
        Arrays.fill(bits, (byte) 0);
        return secret;
    }

    /** For the holder of the secret that this one has replaced. */
    String secretIn(Credential.Generated key) throws InvalidProof {
        byte[] secret = opened(key);
        try {
            return new String(secret, StandardCharsets.US_ASCII);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    /** The credential for an ID and a secret in ASCII that a person has chosen. Only for development mode. */
    public Credential.Generated chosen(String id, String secret, Instant expires) {
        return stored(idOfChosen(id), secret, expires);
    }

    private Credential.Generated stored(String id, String secret, Instant expires) {
        return new Credential.Generated(SecretKind.ACCESS_KEY, id, sealed(id, secret), expires.toEpochMilli());
    }

    /** A chosen ID can have any form, so the cluster knows the key under an ID that is made from its digest. */
    static String idOfChosen(String id) {
        byte[] digest = BearerCredentials.digest(id).toByteArray();
        return id(IntStream.range(0, digest.length).map(i -> Math.floorMod(digest[i], BASE32.length())));
    }

    private static String id(IntStream digits) {
        return digits.limit(RANDOM_ID_CHARS)
                .mapToObj(digit -> BASE32.substring(digit, digit + 1))
                .collect(Collectors.joining("", "CRAT", ""));
    }

    Octets sealed(String id, String secret) {
        return seal.apply(secret.getBytes(StandardCharsets.US_ASCII), context(id));
    }

    /** Compares in constant time. */
    void verifySecret(Credential.Generated key, String shown) throws InvalidProof {
        byte[] secret = opened(key);
        boolean isEqual = MessageDigest.isEqual(shown.getBytes(StandardCharsets.UTF_8), secret);
        Arrays.fill(secret, (byte) 0);
        if (!isEqual) {
            throw new InvalidProof("wrong secret for the " + key.describe());
        }
    }

    private byte[] opened(Credential.Generated key) throws InvalidProof {
        return open.apply(key.verifier(), context(key.id()))
                .orElseThrow(() -> new InvalidProof("this node's cluster key does not open the " + key.describe()));
    }

    void verify(Credential.Generated key, Proof.SignedRequest request) throws InvalidProof {
        Scoped scoped = new Scoped(key.id(), key.verifier(), request.scope());
        SigningKey known = signingKeys.get(scoped);
        SigningKey signingKey = known == null ? derive(key, request.scope()) : known;
        if (!signingKey.verifies(request.stringToSign(), request.signature())) {
            throw new InvalidProof.WrongSignature("wrong signature for the " + key.describe());
        }
        if (known == null) {
            signingKeys.put(scoped, signingKey);
        }
    }

    private SigningKey derive(Credential.Generated key, String scope) throws InvalidProof {
        if (!SCOPE.matcher(scope).matches()) {
            throw new InvalidProof.WrongSignature("malformed scope for the " + key.describe());
        }
        byte[] secret = opened(key);
        try {
            return new SigningKey(secret, scope);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }
}
