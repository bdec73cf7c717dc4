package io.craton.hsm.crypto;

import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.random.Generators;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.selftest.BackendStatus;
import io.craton.hsm.crypto.selftest.BackendTests;
import io.craton.hsm.crypto.selftest.FirstUseTests;
import io.craton.hsm.crypto.selftest.KnownAnswer;
import io.craton.hsm.crypto.selftest.KnownAnswers;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A single-backend module in which a test can trigger a self-test failure. */
public record BreakableModule(ModuleGate gate, CryptoModule module) {
    /** Opens a module on the JDK backend. */
    public static BreakableModule open() {
        return open(jdk(), ModuleRandom.generators());
    }

    static Backend jdk() {
        return ((BackendLoader.Loaded.Ready)
                        BackendLoader.load(BackendLoader.Known.JDK, new CryptoSettings(Optional.empty())))
                .backend();
    }

    static BreakableModule open(Backend backend, Generators generators) {
        return open(backend, generators, MechanismPolicy.STANDARD, InstantSource.system());
    }

    public static BreakableModule open(
            Backend backend, Generators generators, MechanismPolicy policy, InstantSource clock) {
        ModuleGate gate = new ModuleGate(generators);
        Stream.of(ModuleState.POWER_ON, ModuleState.SELF_TEST, ModuleState.CRYPTO_OFFICER)
                .forEach(gate::enter);
        SecretMemory secrets = SecretMemory.ofProcess();
        List<KnownAnswer> answers = List.of(KnownAnswers.atStart().getFirst());
        List<BackendStatus> statuses = List.of(BackendTests.run(backend, answers.stream(), secrets));
        FirstUseTests tests = new FirstUseTests(answers, List.of(), List.of(backend), statuses, secrets, gate::fail);
        return new BreakableModule(
                gate,
                new CryptoModule(
                        gate,
                        new Backends(List.of(backend)),
                        policy,
                        tests,
                        secrets,
                        Operations.MAX_BUFFERED_BYTES,
                        clock));
    }

    public void fail(String reason) {
        gate.fail(reason);
    }
}
