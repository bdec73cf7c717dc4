package io.craton.hsm.crypto;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.UsableKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A row of {@link BackendBenchmark}.
 *
 * @param backends the backends that may implement it, in order of preference
 * @param peer the equivalent {@code openssl speed} measurement
 * @param reused the operation with a key that this thread has used before
 * @param cold the operation including loading and closing the key; empty if it loads no key
 */
record BenchedOperation(
        String name,
        List<String> backends,
        Optional<OpensslSpeed> peer,
        Function<CryptoModule, Work> reused,
        Optional<Function<CryptoModule, Work>> cold) {
    /** One operation. Its outcome is a refusal if the backend does not support it. */
    interface Work {
        Outcome<?> run();
    }

    /** An operation on a key. */
    interface Use {
        Outcome<?> of(CryptoModule module, UsableKey key);
    }

    static BenchedOperation withKey(
            String name, Mechanism mechanism, Optional<OpensslSpeed> peer, BenchedKey key, Use use) {
        Mechanism serving = key.type().form() == KeyType.Form.OCTETS ? Backends.pairGeneration(key.type()) : mechanism;
        return new BenchedOperation(
                name,
                serving.backends(),
                peer,
                module -> {
                    Outcome<UsableKey> loaded = key.load(module);
                    return () -> use(loaded, module, use);
                },
                Optional.of(module -> () -> useOnce(key.load(module), module, use)));
    }

    private static Outcome<?> use(Outcome<UsableKey> loaded, CryptoModule module, Use use) {
        return switch (loaded) {
            case Outcome.Done<UsableKey>(UsableKey key) -> use.of(module, key);
            case Outcome.Refused<UsableKey> refused -> refused;
        };
    }

    private static Outcome<?> useOnce(Outcome<UsableKey> loaded, CryptoModule module, Use use) {
        try {
            return use(loaded, module, use);
        } finally {
            if (loaded instanceof Outcome.Done<UsableKey>(UsableKey key)) {
                key.close();
            }
        }
    }

    static BenchedOperation withoutKey(
            String name, Mechanism mechanism, Optional<OpensslSpeed> peer, Function<CryptoModule, Work> work) {
        return new BenchedOperation(name, mechanism.backends(), peer, work, Optional.empty());
    }
}
