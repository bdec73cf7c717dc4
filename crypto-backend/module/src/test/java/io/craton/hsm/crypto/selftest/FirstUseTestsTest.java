package io.craton.hsm.crypto.selftest;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.BackendLoader;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoStart;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.SecretMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class FirstUseTestsTest {
    private static final Set<Operation> MAKES_KEYS = Set.of(Operation.GENERATE, Operation.GENERATE_KEY_PAIR);

    private static FirstUseTests tests(List<KnownAnswer> answers) {
        return tests(answers, _ -> {});
    }

    private static FirstUseTests tests(List<KnownAnswer> answers, Consumer<String> onFailure) {
        List<Backend> backends = Stream.of(BackendLoader.Known.values())
                .map(known -> ((BackendLoader.Loaded.Ready) BackendLoader.load(known, Modules.SETTINGS)).backend())
                .toList();
        List<BackendStatus> statuses = Modules.all().backends().stream()
                .map(status -> new BackendStatus(
                        status.name(), status.version(), true, status.detail(), status.tested(), List.of()))
                .toList();
        return new FirstUseTests(List.of(), answers, backends, statuses, SecretMemory.ofProcess(), onFailure);
    }

    @ParameterizedTest
    @EnumSource
    void everyMechanismRestsOnAKnownAnswerThatEveryBackendGives(Mechanism mechanism) {
        List<KnownAnswer> all = KnownAnswers.all();
        boolean makesKeys = mechanism != Mechanism.PKCS5_PBKD2
                && mechanism.operations().stream().anyMatch(MAKES_KEYS::contains);
        assertThat(all.stream().anyMatch(answer -> answer.covers(mechanism))).isEqualTo(!makesKeys);
        assertThat(Modules.all().backends()).allMatch(BackendStatus::usable);
        assertThat(tests(KnownAnswers.later()).refusal(mechanism)).isNull();
    }

    static Stream<Integer> everyAnswer() {
        return IntStream.range(0, KnownAnswers.later().size()).boxed();
    }

    @ParameterizedTest
    @MethodSource("everyAnswer")
    void refusesOnlyMechanismsWhoseSelfTestFailed(int index) {
        List<KnownAnswer> answers = new ArrayList<>(KnownAnswers.later());
        KnownAnswer corrupted = answers.get(index).corrupted();
        answers.set(index, corrupted);
        FirstUseTests tests = tests(answers);
        assertThat(tests.refusal(corrupted.mechanism())).isEqualTo(Fault.DEVICE_ERROR);
        assertThat(tests.refusal(corrupted.mechanism())).isEqualTo(Fault.DEVICE_ERROR);
        assertThat(tests.refusal(Mechanism.SHA256)).isNull();
        assertThat(tests.statuses())
                .anySatisfy(status -> assertThat(status.tests())
                        .anyMatch(test -> test.name().equals(corrupted.name()) && !test.passed()));
    }

    @Test
    void keepsNobodyElseWaitingDuringATest() {
        List<KnownAnswer> answers = KnownAnswers.later().stream()
                .map(answer -> answer.mechanism() == Mechanism.RSA_X_509 ? answer.corrupted() : answer)
                .toList();
        CompletableFuture<String> running = new CompletableFuture<>();
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        FirstUseTests tests = tests(answers, reason -> {
            running.complete(reason);
            mayEnd.join();
        });
        Thread.startVirtualThread(() -> tests.refusal(Mechanism.RSA_X_509));
        try {
            assertThat(running.thenApplyAsync(_ -> tests.refusal(Mechanism.SHA384) == null
                            && !tests.statuses().isEmpty()))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(true);
        } finally {
            mayEnd.complete(null);
        }
    }

    @Test
    void runsSharedChecksOnce() {
        FirstUseTests tests = tests(KnownAnswers.later());
        assertThat(tests.statuses()).allMatch(status -> status.tests().isEmpty());
        assertThat(tests.refusal(Mechanism.SHA384)).isNull();
        assertThat(tests.refusal(Mechanism.SHA384_HMAC)).isNull();
        assertThat(tests.refusal(Mechanism.SHA384_RSA_PKCS)).isNull();
        assertThat(tests.statuses())
                .filteredOn(status -> !status.name().equals("bc"))
                .allSatisfy(status -> assertThat(status.tests())
                        .extracting(SelfTestResult::name)
                        .containsExactly("SHA384 digest"));
    }

    @Test
    void signaturesWithRecoveryRestOnTheirAnswerToo() {
        List<KnownAnswer> answers = KnownAnswers.later().stream()
                .map(answer -> answer.mechanism() == Mechanism.RSA_X_509 ? answer.corrupted() : answer)
                .toList();
        CryptoStart.Choices choices = new CryptoStart.Choices(
                Set.of(BackendLoader.Known.JDK), KnownAnswers.atStart(), answers, Operations.MAX_BUFFERED_BYTES);
        CryptoModule module = CryptoStart.open(Modules.SETTINGS, choices);
        byte[] pkcs8 = KnownAnswerData.bytes(KnownAnswerData.RSA_PKCS8);
        try (Secret material = module.secrets().take(pkcs8);
                UsableKey key = Modules.done(module.load(
                        ObjectClass.PRIVATE_KEY, KeyType.RSA, KnownAnswers.rsaAttributes(), Optional.of(material)));
                UsableKey open = Modules.done(module.load(
                        ObjectClass.PUBLIC_KEY, KeyType.RSA, KnownAnswers.rsaAttributes(), Optional.empty()))) {
            MechanismParameters none = MechanismParameters.None.NONE;
            assertThat(module.signRecoverably(key, Mechanism.RSA_X_509, none, new byte[1], 0, 1))
                    .isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
            assertThat(module.recover(open, Mechanism.RSA_X_509, none, new byte[256], 0, 256))
                    .isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
        }
    }
}
