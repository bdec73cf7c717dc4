package io.craton.hsm.crypto.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.memory.SecretMemory;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Imports RSA keys from the components in a template. Missing components are computed if the others determine them;
 * inconsistent components are rejected. The private components pass through the Java heap once, here.
 */
final class RsaImport {
    /** An error probability of 2^-100, for primes from an external source (FIPS 186-5, appendix B.3). */
    private static final int PRIME_CERTAINTY = 100;

    private static final int MAX_NUMBER_BYTES = Mechanism.RSA_PKCS.keySizes().max() / Byte.SIZE + 1;
    /** Each attempt finds the factors with a probability of at least 1/2 (SP 800-56B, appendix C). */
    private static final int FACTORING_TRIES = 100;

    private static final BigInteger ONE = BigInteger.ONE;
    private static final BigInteger TWO = BigInteger.TWO;

    private final SecretMemory secrets;

    RsaImport(SecretMemory secrets) {
        this.secrets = secrets;
    }

    Outcome<KeyImport> importPublic(Attributes attributes) {
        Optional<BigInteger> modulus = number(attributes, AttributeType.MODULUS);
        Optional<BigInteger> exponent = number(attributes, AttributeType.PUBLIC_EXPONENT);
        if (modulus.isEmpty() || exponent.isEmpty()) {
            return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
        }
        BigInteger n = modulus.get();
        BigInteger e = exponent.get();
        if (!Mechanism.RSA_PKCS.allows(Operation.VERIFY, n.bitLength())) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        if (!n.testBit(0) || !isExponent(e, n)) {
            return Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
        }
        Attributes facts = KeyPairFactory.rsaAttributes(n, e).toBuilder()
                .put(AttributeType.MODULUS_BITS, n.bitLength())
                .build();
        return Outcome.done(new KeyImport(facts, Optional.empty()));
    }

    private static boolean isExponent(BigInteger e, BigInteger n) {
        return e.testBit(0) && e.compareTo(ONE) > 0 && e.compareTo(n) < 0;
    }

    static Optional<BigInteger> number(Attributes attributes, AttributeType type) {
        return attributes.bytes(type).map(Octets::toByteArray).map(bytes -> new BigInteger(1, bytes));
    }

    Outcome<KeyImport> importPrivate(Attributes attributes, Map<AttributeType, Secret> material) {
        if (material.values().stream().anyMatch(secret -> secret.length() > MAX_NUMBER_BYTES)
                || attributes.bytes(AttributeType.MODULUS).stream().anyMatch(n -> n.length() > MAX_NUMBER_BYTES)
                || attributes.bytes(AttributeType.PUBLIC_EXPONENT).stream()
                        .anyMatch(e -> e.length() > MAX_NUMBER_BYTES)) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        Given given = new Given(
                number(attributes, AttributeType.MODULUS).orElse(null),
                number(attributes, AttributeType.PUBLIC_EXPONENT).orElse(null),
                number(material, AttributeType.PRIVATE_EXPONENT),
                number(material, AttributeType.PRIME_1),
                number(material, AttributeType.PRIME_2),
                number(material, AttributeType.EXPONENT_1),
                number(material, AttributeType.EXPONENT_2),
                number(material, AttributeType.COEFFICIENT));
        return given.complete().flatMap(this::encode);
    }

    private static @Nullable BigInteger number(Map<AttributeType, Secret> material, AttributeType type) {
        Secret secret = material.get(type);
        return secret == null ? null : secret.withBytes(bytes -> new BigInteger(1, bytes));
    }

    private Outcome<KeyImport> encode(Numbers key) {
        byte[] pkcs8 = RsaEncoding.pkcs8(
                key.n, key.e, key.d, key.p, key.q, key.exponent1(), key.exponent2(), key.coefficient());
        Attributes facts = KeyPairFactory.rsaAttributes(key.n, key.e);
        return secrets.hold(pkcs8).map(held -> new KeyImport(facts, Optional.of(held)));
    }

    /** The components from the template, not yet validated. */
    private record Given(
            @Nullable BigInteger n,
            @Nullable BigInteger e,
            @Nullable BigInteger d,
            @Nullable BigInteger p,
            @Nullable BigInteger q,
            @Nullable BigInteger exponent1,
            @Nullable BigInteger exponent2,
            @Nullable BigInteger coefficient) {

        Outcome<Numbers> complete() {
            BigInteger modulus = n != null ? n : p != null && q != null ? p.multiply(q) : null;
            if (modulus == null) {
                return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
            }
            if (!Mechanism.RSA_PKCS.allows(Operation.SIGN, modulus.bitLength())) {
                return Outcome.refused(Fault.KEY_SIZE_RANGE);
            }
            if (p != null) {
                return fromPrimes(modulus, p, q != null ? q : modulus.divide(p.max(ONE)));
            }
            return q != null ? fromPrimes(modulus, modulus.divide(q.max(ONE)), q) : fromExponents(modulus);
        }

        private Outcome<Numbers> fromPrimes(BigInteger modulus, BigInteger first, BigInteger second) {
            if (!first.multiply(second).equals(modulus) || !arePrimes(first, second)) {
                return Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
            }
            BigInteger lambda = lambda(first, second);
            try {
                if (e != null) {
                    return checkConsistent(
                            new Numbers(modulus, e, d != null ? d : e.modInverse(lambda), first, second));
                }
                return d == null
                        ? Outcome.refused(Fault.TEMPLATE_INCOMPLETE)
                        : checkConsistent(new Numbers(modulus, d.modInverse(lambda), d, first, second));
            } catch (ArithmeticException notCoprime) {
                return Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
            }
        }

        private Outcome<Numbers> fromExponents(BigInteger modulus) {
            if (e == null || d == null) {
                return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
            }
            return factor(modulus, e, d)
                    .map(factor -> isFirst(factor, modulus.divide(factor), d) ? factor : modulus.divide(factor))
                    .map(first -> fromPrimes(modulus, first, modulus.divide(first)))
                    .orElseGet(() -> Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
        }

        /** Without the primes, only the CRT values tell their order. */
        private boolean isFirst(BigInteger first, BigInteger second, BigInteger exponent) {
            return (exponent1 == null || exponent1.equals(exponent.mod(first.subtract(ONE))))
                    && (exponent2 == null || exponent2.equals(exponent.mod(second.subtract(ONE))))
                    && (coefficient == null
                            || coefficient.multiply(second).mod(first).equals(ONE));
        }

        private static boolean arePrimes(BigInteger first, BigInteger second) {
            return !first.equals(second)
                    && first.testBit(0)
                    && second.testBit(0)
                    && first.isProbablePrime(PRIME_CERTAINTY)
                    && second.isProbablePrime(PRIME_CERTAINTY);
        }

        /** Checks that the exponents are inverses, and that any supplied CRT values match the computed ones. */
        private Outcome<Numbers> checkConsistent(Numbers key) {
            boolean consistent = isExponent(key.e, key.n)
                    && key.d.compareTo(key.n) < 0
                    && key.e.multiply(key.d).mod(lambda(key.p, key.q)).equals(ONE)
                    && (exponent1 == null || exponent1.equals(key.exponent1()))
                    && (exponent2 == null || exponent2.equals(key.exponent2()))
                    && (coefficient == null || coefficient.equals(key.coefficient()));
            return consistent ? Outcome.done(key) : Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
        }
    }

    private record Numbers(BigInteger n, BigInteger e, BigInteger d, BigInteger p, BigInteger q) {
        BigInteger exponent1() {
            return d.mod(p.subtract(ONE));
        }

        BigInteger exponent2() {
            return d.mod(q.subtract(ONE));
        }

        BigInteger coefficient() {
            return q.modInverse(p);
        }
    }

    private static BigInteger lambda(BigInteger p, BigInteger q) {
        BigInteger first = p.subtract(ONE);
        BigInteger second = q.subtract(ONE);
        return first.divide(first.gcd(second)).multiply(second);
    }

    /**
     * Recovers a factor of the modulus from the exponents (SP 800-56B, appendix C.1). Empty if they do not match the
     * modulus.
     */
    private static Optional<BigInteger> factor(BigInteger n, BigInteger e, BigInteger d) {
        BigInteger k = e.multiply(d).subtract(ONE);
        if (k.signum() <= 0 || k.testBit(0) || !n.testBit(0) || d.compareTo(n) >= 0) {
            return Optional.empty();
        }
        if (!TWO.modPow(k, n).equals(ONE)) {
            // The exponents are not inverses; fail now instead of after all attempts.
            return Optional.empty();
        }
        int twos = k.getLowestSetBit();
        BigInteger odd = k.shiftRight(twos);
        BigInteger base = TWO;
        for (int attempt = 0; attempt < FACTORING_TRIES; attempt++) {
            Optional<BigInteger> found = factorWith(base, odd, twos, n);
            if (found.isPresent()) {
                return found;
            }
            base = base.nextProbablePrime();
        }
        return Optional.empty();
    }

    /** If y is a square root of 1 other than 1 and -1, then y - 1 shares a factor with the modulus. */
    private static Optional<BigInteger> factorWith(BigInteger base, BigInteger odd, int twos, BigInteger n) {
        BigInteger minusOne = n.subtract(ONE);
        BigInteger y = base.modPow(odd, n);
        for (int i = 0; i < twos && !y.equals(ONE) && !y.equals(minusOne); i++) {
            BigInteger square = y.multiply(y).mod(n);
            if (square.equals(ONE)) {
                return Optional.of(y.subtract(ONE).gcd(n));
            }
            y = square;
        }
        return Optional.empty();
    }
}
