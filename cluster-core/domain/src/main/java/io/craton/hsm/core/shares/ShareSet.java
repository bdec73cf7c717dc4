package io.craton.hsm.core.shares;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The public description of a secret that is split into shares (Shamir 1979, each byte separately). A digest of each
 * share identifies an invalid share without any other. The digests reveal nothing, because each share is 256 random
 * bits to anyone who has fewer other shares than the threshold.
 *
 * @param threshold the number of shares that give the secret
 * @param digests the SHA-256 digest of each share, in the order of their numbers
 */
public record ShareSet(int threshold, List<Octets> digests) {
    public static final int SECRET_BYTES = 32;
    public static final int MAX_SHARES = 16;
    static final int ID_BYTES = 8;
    private static final int DIGEST_BYTES = 32;

    /** A new secret and its shares. Close it to wipe them. */
    public static final class Split implements AutoCloseable {
        private final ShareSet set;
        private final byte[] secret;
        private final List<Share> shares;

        private Split(ShareSet set, byte[] secret, List<Share> shares) {
            this.set = set;
            this.secret = secret;
            this.shares = shares;
        }

        public ShareSet set() {
            return set;
        }

        /** Not a copy; valid until this is closed. */
        public byte[] secret() {
            return secret;
        }

        public List<Share> shares() {
            return shares;
        }

        @Override
        public void close() {
            Share.wipe(secret);
            shares.forEach(Share::close);
        }
    }

    /** @throws IllegalArgumentException with a message for operators, if the numbers are out of range */
    public ShareSet {
        requireSizes(threshold, digests.size());
        if (digests.stream().anyMatch(digest -> digest.length() != DIGEST_BYTES)) {
            throw new IllegalArgumentException("the digest of a share must have " + DIGEST_BYTES + " bytes");
        }
        digests = List.copyOf(digests);
    }

    /** @throws IllegalArgumentException with a message for operators, if the numbers are out of range */
    public static void requireSizes(int threshold, int count) {
        if (count < 2 || count > MAX_SHARES) {
            throw new IllegalArgumentException("the number of shares must be between 2 and " + MAX_SHARES);
        }
        if (threshold < 2 || threshold > count) {
            throw new IllegalArgumentException("the threshold must be between 2 and the number of shares, " + count);
        }
    }

    /**
     * Generates a secret and splits it.
     *
     * @param random fills an array with secret random bytes
     */
    public static Split split(int threshold, int count, Consumer<byte[]> random) {
        requireSizes(threshold, count);
        byte[][] coefficients = new byte[threshold][SECRET_BYTES];
        for (byte[] coefficient : coefficients) {
            random.accept(coefficient);
        }
        List<byte[]> values = IntStream.rangeClosed(1, count)
                .mapToObj(number -> evaluate(coefficients, number))
                .toList();
        IntStream.range(1, threshold).forEach(power -> Share.wipe(coefficients[power]));
        ShareSet set = new ShareSet(
                threshold,
                IntStream.rangeClosed(1, count)
                        .mapToObj(number -> Octets.wrap(digest(number, values.get(number - 1))))
                        .toList());
        return new Split(
                set,
                coefficients[0],
                IntStream.rangeClosed(1, count)
                        .mapToObj(number -> new Share(set.id(), threshold, number, values.get(number - 1)))
                        .toList());
    }

    private static byte[] evaluate(byte[][] coefficients, int x) {
        byte[] value = new byte[SECRET_BYTES];
        for (int power = coefficients.length - 1; power >= 0; power--) {
            for (int i = 0; i < SECRET_BYTES; i++) {
                value[i] = (byte) (Gf256.multiply(value[i], x) ^ coefficients[power][i]);
            }
        }
        return value;
    }

    private static byte[] digest(int number, byte[] value) {
        MessageDigest digest = Sha256.newDigest();
        digest.update("craton share v1".getBytes(StandardCharsets.US_ASCII));
        digest.update((byte) number);
        return digest.digest(value);
    }

    /** @throws IllegalArgumentException if this is not the result of {@link #encoded} */
    public static ShareSet decode(Octets encoded) {
        if (encoded.length() % DIGEST_BYTES != 1 || encoded.length() > 1 + MAX_SHARES * DIGEST_BYTES) {
            throw new IllegalArgumentException("the description of the shares is malformed");
        }
        byte[] bytes = encoded.toByteArray();
        List<Octets> digests = new ArrayList<>();
        for (int at = 1; at < bytes.length; at += DIGEST_BYTES) {
            digests.add(Octets.copyOf(bytes, at, DIGEST_BYTES));
        }
        return new ShareSet(bytes[0], digests);
    }

    /** The threshold (1 byte), followed by the digests. */
    public Octets encoded() {
        ByteBuffer bytes = ByteBuffer.allocate(1 + count() * DIGEST_BYTES).put((byte) threshold);
        digests.forEach(digest -> bytes.put(digest.toByteArray()));
        return Octets.wrap(bytes.array());
    }

    /** The first 8 bytes of the SHA-256 digest of {@link #encoded}. It names the set, but does not authenticate it. */
    public Octets id() {
        return Octets.copyOf(Sha256.newDigest().digest(encoded().toByteArray()), 0, ID_BYTES);
    }

    public int count() {
        return digests.size();
    }

    /** Checks in constant time that the share is one of this set. */
    public void check(Share share) throws InvalidShareException {
        int number = share.number();
        if (!share.set().equals(id())) {
            throw new InvalidShareException(
                    "share " + number + " belongs to set " + share.set().toHex() + ", not to set " + id().toHex());
        }
        if (number < 1
                || number > count()
                || share.threshold() != threshold
                || !MessageDigest.isEqual(
                        digest(number, share.value()), digests.get(number - 1).toByteArray())) {
            throw new InvalidShareException("share " + number + " is invalid: it was altered or forged");
        }
    }

    /**
     * Checks the shares and returns the secret, which the caller wipes. A share that is given twice counts once.
     *
     * @throws InvalidShareException if a share is invalid, or there are too few
     */
    public byte[] combine(Collection<Share> shares) throws InvalidShareException {
        TreeMap<Integer, Share> byNumber = new TreeMap<>();
        for (Share share : shares) {
            check(share);
            byNumber.put(share.number(), share);
        }
        if (byNumber.size() < threshold) {
            throw new InvalidShareException(threshold + " different shares are required, not " + byNumber.size());
        }
        byte[] secret = new byte[SECRET_BYTES];
        for (Share share : byNumber.values()) {
            int weight = weightAtZero(share.number(), byNumber.keySet());
            for (int i = 0; i < SECRET_BYTES; i++) {
                secret[i] = (byte) (secret[i] ^ Gf256.multiply(share.value()[i], weight));
            }
        }
        return secret;
    }

    /** The Lagrange basis polynomial of {@code x}, evaluated at 0. */
    private static int weightAtZero(int x, Collection<Integer> all) {
        return all.stream()
                .filter(other -> other != x)
                .map(other -> Gf256.multiply(other, Gf256.invert(other ^ x)))
                .reduce(1, Gf256::multiply);
    }
}
