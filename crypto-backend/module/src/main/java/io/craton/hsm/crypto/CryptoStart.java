package io.craton.hsm.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.integrity.FileIntegrity;
import io.craton.hsm.crypto.integrity.SigningKey;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.selftest.BackendStatus;
import io.craton.hsm.crypto.selftest.BackendTests;
import io.craton.hsm.crypto.selftest.FirstUseTests;
import io.craton.hsm.crypto.selftest.KnownAnswer;
import io.craton.hsm.crypto.selftest.KnownAnswerData;
import io.craton.hsm.crypto.selftest.KnownAnswers;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the module: loads the backends and runs their self-tests. A backend that cannot be loaded is skipped. A
 * backend that fails a test puts the module into the error state.
 */
public final class CryptoStart {
    private static final Logger LOG = LoggerFactory.getLogger(CryptoStart.class);

    /**
     * Startup options that tests override.
     *
     * @param backends the backends that may be used
     * @param answers the known-answer tests that run on each backend at startup
     * @param later the known-answer tests that run on first use
     */
    public record Choices(
            Set<BackendLoader.Known> backends,
            List<KnownAnswer> answers,
            List<KnownAnswer> later,
            int maxBufferedBytes) {
        static Choices standard(CryptoSettings settings) {
            return of(
                    switch (settings.backend()) {
                        case AUTO ->
                            settings.policy().approvedOnly()
                                    ? EnumSet.of(BackendLoader.Known.BCFIPS)
                                    : EnumSet.of(
                                            BackendLoader.Known.AWSLC, BackendLoader.Known.BC, BackendLoader.Known.JDK);
                        case AWSLC -> EnumSet.of(BackendLoader.Known.AWSLC);
                        case BCFIPS -> EnumSet.of(BackendLoader.Known.BCFIPS);
                        case LIBCRYPTO -> EnumSet.of(BackendLoader.Known.LIBCRYPTO);
                    });
        }

        /** These choices, with the slow tests of the start postponed until a key of their type is needed. */
        Choices postponingKeyPairs() {
            return new Choices(
                    backends,
                    answers.stream().filter(it -> !it.isAsymmetric()).toList(),
                    Stream.concat(answers.stream().filter(KnownAnswer::isAsymmetric), later.stream())
                            .toList(),
                    maxBufferedBytes);
        }

        static Choices only(BackendLoader.Known backend) {
            return of(Set.of(backend));
        }

        private static Choices of(Set<BackendLoader.Known> backends) {
            return new Choices(backends, KnownAnswers.atStart(), KnownAnswers.later(), Operations.MAX_BUFFERED_BYTES);
        }
    }

    /** The status of a backend, and the backend itself if it was loaded. */
    private record StartedBackend(BackendStatus status, Optional<Backend> backend) {}

    private CryptoStart() {}

    public static CryptoModule open(CryptoSettings settings, Choices choices) {
        ModuleGate gate = new ModuleGate(ModuleRandom.generators());
        gate.enter(ModuleState.POWER_ON);
        SecretMemory secrets = secretMemory();
        gate.enter(ModuleState.SELF_TEST);
        checkIntegrity(settings, gate);
        List<StartedBackend> started = startAll(settings, choices, secrets, gate);
        List<BackendStatus> statuses =
                started.stream().map(StartedBackend::status).toList();
        List<Backend> usable =
                started.stream().flatMap(it -> it.backend().stream()).toList();
        statuses.forEach(status -> LOG.info("backend {}", describe(status)));
        LOG.info("POST: {}", BackendTests.summary(statuses));
        if (usable.isEmpty() || statuses.stream().anyMatch(BackendStatus::hasFailed)) {
            throw failure(
                    gate,
                    String.join(
                            "; ", statuses.stream().map(CryptoStart::describe).toList()));
        }
        FirstUseTests tests =
                new FirstUseTests(choices.answers(), choices.later(), usable, statuses, secrets, gate::fail);
        gate.enter(ModuleState.CRYPTO_OFFICER);
        return new CryptoModule(
                gate,
                new Backends(usable),
                settings.policy(),
                tests,
                secrets,
                choices.maxBufferedBytes(),
                InstantSource.system());
    }

    private static SecretMemory secretMemory() {
        try {
            return SecretMemory.ofProcess();
        } catch (SecretMemoryException e) {
            throw new CryptoStartException("cannot lock memory for secrets: " + e.getMessage(), e);
        } catch (LinkageError e) {
            Throwable reason = e.getCause() == null ? e : e.getCause();
            throw new CryptoStartException(
                    "cannot lock memory for secrets: this JVM may not call the C library ("
                            + reason.getMessage()
                            + "); start it with --enable-native-access=ALL-UNNAMED",
                    e);
        }
    }

    /** Runs first, because all later tests depend on the code in these files. */
    private static void checkIntegrity(CryptoSettings settings, ModuleGate gate) {
        if (!KnownAnswers.isIntegrityMacCorrect(Octets.ofHex(KnownAnswerData.HMAC_TAG))) {
            throw failure(gate, "the HMAC of the integrity test failed its self-test");
        }
        if (settings.signingKey().isPresent()) {
            requireSignedFiles(programFiles(settings), settings.signingKey().get(), gate);
            return;
        }
        FileIntegrity files = FileIntegrity.of(programFiles(settings));
        if (!files.changed().isEmpty()) {
            throw failure(
                    gate,
                    files.changed().getFirst() + " does not match its .hmac file; reinstall it, or run"
                            + " bin/craton-integrity if it was replaced on purpose");
        }
        if (files.unknown().isEmpty()) {
            passed(gate, files.intact() + " files");
        } else if (settings.requireIntegrity()) {
            throw failure(
                    gate,
                    files.unknown().getFirst()
                            + " has no .hmac file, but crypto.require-integrity is set; run bin/craton-integrity"
                            + " after installing the program");
        } else {
            gate.integrityChecked("UNKNOWN (" + files.unknown().size() + " of "
                    + (files.unknown().size() + files.intact())
                    + " files have no .hmac file; run bin/craton-integrity to create them)");
            LOG.warn("POST: integrity={}", gate.integrity());
        }
    }

    private static void passed(ModuleGate gate, String files) {
        gate.integrityChecked("OK (" + files + ")");
        LOG.info("POST: integrity={}", gate.integrity());
    }

    private static void requireSignedFiles(List<Path> loaded, Path keyFile, ModuleGate gate) {
        try (SigningKey key = SigningKey.read(keyFile)) {
            FileIntegrity files = FileIntegrity.signed(loaded, key);
            if (!files.changed().isEmpty()) {
                throw failure(
                        gate,
                        files.changed().getFirst() + " was modified after signing, or was not signed with " + keyFile);
            }
            if (!files.unknown().isEmpty()) {
                throw failure(
                        gate,
                        files.unknown().getFirst()
                                + " is not signed, but crypto.signing-key is set; sign it with"
                                + " bin/craton-cert sign");
            }
            passed(gate, files.intact() + " signed files");
        } catch (IOException e) {
            throw failure(gate, "the signing key cannot be read: " + e.getMessage());
        }
    }

    private static CryptoStartException failure(ModuleGate gate, String reason) {
        gate.fail(reason);
        return new CryptoStartException("the cryptographic module cannot be used: " + reason);
    }

    private static List<StartedBackend> startAll(
            CryptoSettings settings, Choices choices, SecretMemory secrets, ModuleGate gate) {
        try {
            return Arrays.stream(BackendLoader.Known.values())
                    .filter(choices.backends()::contains)
                    .toList()
                    .parallelStream()
                    .map(known -> start(known, settings, choices.answers(), secrets))
                    .toList();
        } catch (SecretMemoryException e) {
            throw failure(gate, "cannot lock memory for the self-tests: " + e.getMessage());
        }
    }

    private static StartedBackend start(
            BackendLoader.Known known, CryptoSettings settings, List<KnownAnswer> answers, SecretMemory secrets) {
        return switch (BackendLoader.load(known, settings)) {
            case BackendLoader.Loaded.Missing(String reason) ->
                unused(known.backendName(), "", "not loaded: " + reason);
            case BackendLoader.Loaded.Ready(Backend backend)
            when settings.policy().approvedOnly() && !backend.isApproved() ->
                unused(backend.name(), backend.version(), "not used: approved mode requires a validated module");
            case BackendLoader.Loaded.Ready(Backend backend) ->
                new StartedBackend(BackendTests.run(backend, answers.parallelStream(), secrets), Optional.of(backend));
        };
    }

    private static StartedBackend unused(String name, String version, String reason) {
        return new StartedBackend(
                new BackendStatus(name, version, false, reason, Instant.now(), List.of()), Optional.empty());
    }

    private static String describe(BackendStatus status) {
        return status.name() + (status.version().isEmpty() ? "" : " (" + status.version() + ")") + ": "
                + status.detail();
    }

    /** The jars on the class path of this process, and the provider jars. */
    static List<Path> programFiles(CryptoSettings settings) {
        Stream<Path> own = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(name -> name.endsWith(".jar"))
                .map(Path::of);
        Stream<Path> providers = Arrays.stream(BackendLoader.Known.values())
                .flatMap(known -> BackendLoader.jar(known, settings).stream());
        return Stream.concat(own, providers).filter(Files::isRegularFile).toList();
    }
}
