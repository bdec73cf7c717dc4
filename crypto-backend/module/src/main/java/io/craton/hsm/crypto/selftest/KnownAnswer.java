package io.craton.hsm.crypto.selftest;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.KeyLoader;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A known-answer test that a backend must pass before it is used.
 *
 * @param name the name in the log, the status and the security policy; it ends with the direction
 * @param mechanism the mechanism under test
 * @param needed the test runs only on backends that also implement this mechanism
 * @param variants the test runs only on backends that {@linkplain Backend#offers offer} these
 * @param atStart false if it runs before the first use of an algorithm that depends on it
 * @param source the publication that contains the test vector
 * @param answer the expected result
 */
public record KnownAnswer(
        String name,
        Mechanism mechanism,
        Operation direction,
        Mechanism needed,
        Set<String> variants,
        boolean atStart,
        String source,
        Octets answer,
        Trial trial) {
    /** The source of a test whose output is random, and is checked by the opposite direction. */
    public static final String ROUND_TRIP = "round trip";

    private static final Logger LOG = LoggerFactory.getLogger(KnownAnswer.class);

    /** A backend under test, with a key loader and operations that use no other backend. */
    record Candidate(Backends backends, KeyLoader keys, Operations operations, SecretMemory secrets)
            implements AutoCloseable {
        static Candidate of(Backend backend, SecretMemory secrets) {
            Backends alone = new Backends(List.of(backend));
            return new Candidate(
                    alone,
                    new KeyLoader(alone, secrets),
                    new Operations(alone, MechanismPolicy.STANDARD, Operations.MAX_BUFFERED_BYTES),
                    secrets);
        }

        SelfTestResult run(KnownAnswer answer) {
            long from = System.nanoTime();
            boolean passed = passes(answer);
            return new SelfTestResult(answer.name(), answer.source(), passed, (System.nanoTime() - from) / 1_000);
        }

        private boolean passes(KnownAnswer answer) {
            try {
                return answer.passesOn(this);
            } catch (SecretMemoryException e) {
                // A lack of memory is not a backend failure.
                throw e;
            } catch (RuntimeException e) {
                LOG.error("known-answer test {} threw an exception", answer.name(), e);
                return false;
            }
        }

        @Override
        public void close() {
            keys.close();
        }
    }

    /** Runs the test. A refusal or a result of false means that it failed. */
    interface Trial {
        Outcome<Boolean> passes(Candidate candidate, byte[] answer);
    }

    /** @throws SecretMemoryException if there is not enough locked memory for the test */
    boolean passesOn(Candidate candidate) {
        return switch (trial.passes(candidate, answer.toByteArray())) {
            case Outcome.Done<Boolean>(Boolean passed) -> passed;
            case Outcome.Refused<Boolean>(Fault fault, var _)
            when fault == Fault.DEVICE_MEMORY ->
                throw new SecretMemoryException("not enough locked memory for the known-answer test " + name);
            case Outcome.Refused<Boolean> _ -> false;
        };
    }

    /** Whether a backend that implements these mechanisms runs the test. */
    public boolean appliesTo(Predicate<Mechanism> implemented) {
        return implemented.test(mechanism) && implemented.test(needed);
    }

    /** Whether the test uses a key pair. These tests take most of the time. */
    public boolean isAsymmetric() {
        return mechanism.keyType().filter(type -> !type.isSecret()).isPresent();
    }

    /**
     * Whether the test must have passed before the mechanism is used. A test of the start that was postponed precedes
     * everything that is done with its type of key, also generating one.
     */
    boolean precedes(Mechanism other) {
        return covers(other)
                || (atStart && other.keyType().filter(mechanism::accepts).isPresent());
    }

    /** Whether the mechanism depends on the scheme under test or, for a digest test, on its hash. */
    boolean covers(Mechanism other) {
        return mechanism.algorithm() == Algorithm.DIGEST
                ? mechanism.hash().equals(other.hash())
                : mechanism.algorithm() == other.algorithm();
    }

    /** A copy with one bit of the expected result flipped, for testing the self-tests. */
    public KnownAnswer corrupted() {
        byte[] wrong = answer.toByteArray();
        wrong[wrong.length - 1] ^= 1;
        return new KnownAnswer(
                name, mechanism, direction, needed, variants, atStart, source, Octets.wrap(wrong), trial);
    }
}
