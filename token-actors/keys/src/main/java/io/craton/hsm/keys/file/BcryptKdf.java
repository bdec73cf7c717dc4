package io.craton.hsm.keys.file;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * The key derivation of OpenSSH's private key files, bcrypt_pbkdf(3) of OpenBSD. It resembles PBKDF2, with the key
 * schedule of bcrypt (Provos and Mazières, 1999) in place of HMAC. The JDK's Blowfish does not expose its key schedule.
 */
final class BcryptKdf {
    /** One hash takes about as long as this many iterations of PBKDF2. */
    private static final int ITERATIONS_PER_HASH = 5_000;

    /** A key and its IV take two hashes in each round. */
    private static final int MAX_ROUNDS = KeyFile.MAX_ITERATIONS / (2 * ITERATIONS_PER_HASH);

    private static final byte[] PLAINTEXT = "OxychromaticBlowfishSwatDynamite".getBytes(StandardCharsets.US_ASCII);
    private static final int HASH_BYTES = 32;
    private static final int REPETITIONS = 64;
    private static final int SUBKEYS = 18;
    private static final int BOX_WORDS = 256;
    private static final byte[] NO_SALT = new byte[1];

    /** The subkeys and the four S-boxes of Blowfish begin as the fraction of pi. */
    private static final int[] PI = fractionOfPi(SUBKEYS + 4 * BOX_WORDS);

    private final int[] state = new int[PI.length];

    private BcryptKdf() {}

    /** The result is wiped with the scratch. */
    static byte[] derive(byte[] password, byte[] salt, long rounds, int bytes, Scratch scratch)
            throws GeneralSecurityException, KeyFileException {
        int blocks = Math.ceilDiv(bytes, HASH_BYTES);
        if (rounds < 1 || rounds > MAX_ROUNDS) {
            throw new KeyFileException(
                    "its key must be derived with 1 to " + MAX_ROUNDS + " rounds; change that with ssh-keygen -p -a");
        }
        scratch.spend(rounds * blocks * ITERATIONS_PER_HASH);
        MessageDigest sha512 = MessageDigest.getInstance("SHA-512");
        byte[] secret = scratch.secret(sha512.digest(password));
        byte[] key = scratch.secret(new byte[bytes]);
        BcryptKdf bcrypt = new BcryptKdf();
        for (int block = 0; block < blocks; block++) {
            byte[] previous = ByteBuffer.allocate(salt.length + Integer.BYTES)
                    .put(salt)
                    .putInt(block + 1)
                    .array();
            for (long round = 0; round < rounds; round++) {
                previous = scratch.secret(bcrypt.hash(secret, scratch.secret(sha512.digest(previous))));
                // Unlike in PBKDF2, the blocks are interleaved.
                for (int i = block; i < bytes; i += blocks) {
                    key[i] ^= previous[i / blocks];
                }
            }
        }
        return key;
    }

    private byte[] hash(byte[] secret, byte[] salt) {
        System.arraycopy(PI, 0, state, 0, PI.length);
        expand(secret, salt);
        for (int i = 0; i < REPETITIONS; i++) {
            expand(salt, NO_SALT);
            expand(secret, NO_SALT);
        }
        ByteBuffer text = ByteBuffer.wrap(PLAINTEXT);
        ByteBuffer hash = ByteBuffer.allocate(HASH_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        while (text.hasRemaining()) {
            long block = text.getLong();
            for (int i = 0; i < REPETITIONS; i++) {
                block = encrypt(block);
            }
            hash.putInt((int) (block >>> Integer.SIZE)).putInt((int) block);
        }
        Arrays.fill(state, 0);
        return hash.array();
    }

    private void expand(byte[] key, byte[] salt) {
        for (int i = 0; i < SUBKEYS; i++) {
            state[i] ^= (int) cyclic(key, i * Integer.BYTES, Integer.BYTES);
        }
        long block = 0;
        for (int i = 0; i < state.length; i += 2) {
            block = encrypt(block ^ cyclic(salt, i * Integer.BYTES, Long.BYTES));
            state[i] = (int) (block >>> Integer.SIZE);
            state[i + 1] = (int) block;
        }
    }

    /** A big-endian number from the endless repetition of {@code source}, whose length is a power of two. */
    private static long cyclic(byte[] source, int start, int bytes) {
        long number = 0;
        for (int i = start; i < start + bytes; i++) {
            number = (number << Byte.SIZE) | (source[i & (source.length - 1)] & 0xff);
        }
        return number;
    }

    private long encrypt(long block) {
        int left = (int) (block >>> Integer.SIZE) ^ state[0];
        int right = (int) block;
        for (int i = 1; i < SUBKEYS - 1; i += 2) {
            right ^= mix(left) ^ state[i];
            left ^= mix(right) ^ state[i + 1];
        }
        return ((long) (right ^ state[SUBKEYS - 1]) << Integer.SIZE) | Integer.toUnsignedLong(left);
    }

    private int mix(int half) {
        return ((box(0, half >>> 24) + box(1, half >>> 16)) ^ box(2, half >>> 8)) + box(3, half);
    }

    private int box(int number, int index) {
        return state[SUBKEYS + number * BOX_WORDS + (index & 0xff)];
    }

    /** Machin's formula, with 64 bits to spare for rounding errors. */
    private static int[] fractionOfPi(int words) {
        BigInteger one = BigInteger.ONE.shiftLeft(words * Integer.SIZE + Long.SIZE);
        BigInteger pi = arcCotangent(5, one)
                .shiftLeft(4)
                .subtract(arcCotangent(239, one).shiftLeft(2));
        int[] fraction = new int[words];
        // The first byte is the 3 before the point.
        ByteBuffer.wrap(pi.toByteArray()).position(1).asIntBuffer().get(fraction);
        return fraction;
    }

    private static BigInteger arcCotangent(long x, BigInteger one) {
        BigInteger sum = BigInteger.ZERO;
        BigInteger power = one.divide(BigInteger.valueOf(x));
        for (long n = 1; power.signum() != 0; n += 2) {
            sum = sum.add(power.divide(BigInteger.valueOf(n)));
            power = power.divide(BigInteger.valueOf(-x * x));
        }
        return sum;
    }
}
