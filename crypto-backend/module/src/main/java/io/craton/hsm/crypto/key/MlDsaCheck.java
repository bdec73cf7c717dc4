package io.craton.hsm.crypto.key;

import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.crypto.backend.Backend;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.util.Arrays;

/**
 * Checks the vector t0 of an expanded ML-DSA key, which providers take on trust. With a slightly wrong t0 or s2, most
 * signatures still verify, so the pairwise consistency test does not notice.
 *
 * <p>Key generation computes {@code A s1 + s2 = t1 2^13 + t0} (FIPS 204, algorithm 6). Both sides are compared in the NTT
 * domain. No branch or index depends on a secret.
 */
final class MlDsaCheck {
    private static final int Q = 8_380_417;
    private static final int N = 256;
    private static final int RHO_BYTES = 32;
    private static final int T0_BITS = 13;
    private static final int T1_BITS = 10;

    /** The private key is rho, K and tr, followed by the vectors s1, s2 and t0 (algorithm 24). */
    private static final int VECTORS_START = 128;

    /** 298 candidates yield 256 coefficients, except with a probability below 2^-256 (appendix C). */
    private static final int SAMPLE_BYTES = 894;

    /** Appendix B. */
    private static final int[] ZETAS = new int[N];

    static {
        Arrays.setAll(
                ZETAS,
                i -> BigInteger.valueOf(1753)
                        .modPow(BigInteger.valueOf(Integer.reverse(i) >>> 24), BigInteger.valueOf(Q))
                        .intValue());
    }

    private final int rows;
    private final int columns;
    private final int eta;
    private final int etaBits;

    /** Table 1. */
    private MlDsaCheck(int rows, int columns, int eta) {
        this.rows = rows;
        this.columns = columns;
        this.eta = eta;
        this.etaBits = Integer.SIZE - Integer.numberOfLeadingZeros(2 * eta);
    }

    /** Both keys are in their standard encoding, and have the lengths of the parameter set. */
    static boolean isConsistent(Backend backend, ParameterSet set, byte[] privateKey, byte[] publicKey)
            throws GeneralSecurityException {
        MlDsaCheck check = switch (set) {
            case ML_DSA_44 -> new MlDsaCheck(4, 4, 2);
            case ML_DSA_65 -> new MlDsaCheck(6, 5, 4);
            case ML_DSA_87 -> new MlDsaCheck(8, 7, 2);
            default -> throw new IllegalArgumentException(set + " is not a parameter set of ML-DSA");
        };
        return check.holds(backend, privateKey, publicKey);
    }

    private boolean holds(Backend backend, byte[] privateKey, byte[] publicKey) throws GeneralSecurityException {
        int t0Start = VECTORS_START + (columns + rows) * etaBits * N / Byte.SIZE;
        long[][] s1 = new long[columns][N];
        long[] rest = new long[N];
        long differences = 0;
        try {
            for (int i = 0; i < columns * N; i++) {
                s1[i / N][i % N] = Q + eta - unpack(privateKey, VECTORS_START, etaBits, i);
            }
            Arrays.stream(s1).forEach(MlDsaCheck::transform);
            for (int row = 0; row < rows; row++) {
                for (int i = row * N; i < (row + 1) * N; i++) {
                    int s2 = eta - unpack(privateKey, VECTORS_START, etaBits, columns * N + i);
                    int t0 = (1 << (T0_BITS - 1)) - unpack(privateKey, t0Start, T0_BITS, i);
                    int t1 = unpack(publicKey, RHO_BYTES, T1_BITS, i);
                    rest[i % N] = 2L * Q + s2 - t0 - (t1 << T0_BITS);
                }
                transform(rest);
                for (int column = 0; column < columns; column++) {
                    addProduct(rest, entry(backend, publicKey, row, column), s1[column]);
                }
                for (long coefficient : rest) {
                    differences |= coefficient;
                }
            }
            return differences == 0;
        } finally {
            Arrays.stream(s1).forEach(polynomial -> Arrays.fill(polynomial, 0));
            Arrays.fill(rest, 0);
        }
    }

    /** One of the numbers of {@code bits} bits that begin at byte {@code start}, least significant bit first. */
    private static int unpack(byte[] bytes, int start, int bits, int index) {
        int number = 0;
        for (int i = 0, bit = index * bits; i < bits; i++, bit++) {
            number |= ((bytes[start + bit / Byte.SIZE] >> (bit % Byte.SIZE)) & 1) << i;
        }
        return number;
    }

    private static void addProduct(long[] sum, long[] first, long[] second) {
        for (int i = 0; i < N; i++) {
            sum[i] = (sum[i] + first[i] * second[i]) % Q;
        }
    }

    /** One entry of the public matrix A, in the NTT domain (algorithms 30 and 32). */
    private static long[] entry(Backend backend, byte[] publicKey, int row, int column)
            throws GeneralSecurityException {
        byte[] seed = Arrays.copyOf(publicKey, RHO_BYTES + 2);
        seed[RHO_BYTES] = (byte) column;
        seed[RHO_BYTES + 1] = (byte) row;
        byte[] stream = backend.shake(128, seed, SAMPLE_BYTES);
        long[] entry = new long[N];
        for (int at = 0, found = 0; found < N; at += 3) {
            int candidate = unpack(stream, at, 23, 0);
            if (candidate < Q) {
                entry[found++] = candidate;
            }
        }
        return entry;
    }

    /** The NTT of non-negative coefficients, in place (algorithm 41). */
    private static void transform(long[] polynomial) {
        int next = 1;
        for (int half = N / 2; half > 0; half /= 2) {
            for (int start = 0; start < N; start += 2 * half) {
                long zeta = ZETAS[next++];
                for (int i = start; i < start + half; i++) {
                    long product = zeta * polynomial[i + half] % Q;
                    polynomial[i + half] = (polynomial[i] + Q - product) % Q;
                    polynomial[i] = (polynomial[i] + product) % Q;
                }
            }
        }
    }
}
