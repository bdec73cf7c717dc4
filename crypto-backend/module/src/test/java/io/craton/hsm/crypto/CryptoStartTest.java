package io.craton.hsm.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.integrity.FileIntegrity;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.libcrypto.LibcryptoSettings;
import io.craton.hsm.crypto.selftest.BackendStatus;
import io.craton.hsm.crypto.selftest.KnownAnswer;
import io.craton.hsm.crypto.selftest.KnownAnswers;
import io.craton.hsm.crypto.selftest.SelfTestResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CryptoStartTest {
    @Test
    void startsOnAllBackends() {
        assertThat(Modules.all().backends()).extracting(BackendStatus::name).containsExactly("awslc", "bc", "jdk");
        assertThat(Modules.all().backends()).allMatch(BackendStatus::usable);
        assertThat(Modules.all().backends().getFirst().version()).contains("AWS-LC");
    }

    @Test
    void reportsEachTestThatRanOnEachBackendAndNoneOfOneThatIsMissing() {
        assertThat(Modules.all().backends()).allSatisfy(backend -> {
            String[] names = KnownAnswers.atStart().stream()
                    .filter(answer -> Modules.has(List.of(backend.name()), answer.needed()))
                    .map(KnownAnswer::name)
                    .toArray(String[]::new);
            assertThat(names).isNotEmpty();
            assertThat(backend.tests()).extracting(SelfTestResult::name).startsWith(names);
            assertThat(backend.tests()).allMatch(SelfTestResult::passed);
            assertThat(backend.tests())
                    .allSatisfy(test -> assertThat(test.micros()).isNotNegative());
            assertThat(backend.tested()).isBeforeOrEqualTo(Instant.now());
        });
        try (CryptoModule module = CryptoModule.open(new CryptoSettings(Optional.empty()))) {
            assertThat(module.backends().getFirst().tests()).isEmpty();
        }
    }

    @Test
    void runsOnTheJdkAloneWithoutABackendsDirectoryAndReportsIt() {
        try (CryptoModule module = CryptoModule.open(new CryptoSettings(Optional.empty()))) {
            BackendStatus awslc = module.backends().getFirst();
            assertThat(awslc.usable()).isFalse();
            assertThat(awslc.detail()).contains("no backends directory");
            assertThat(module.backends().getLast().usable()).isTrue();
        }
    }

    @Test
    void runsOnTheJdkAloneIfTheProviderCannotBeLoaded(@TempDir Path directory) throws Exception {
        Files.createDirectories(directory.resolve("awslc"));
        Files.writeString(directory.resolve("awslc/provider.jar"), "not a jar");
        try (CryptoModule module = CryptoModule.open(new CryptoSettings(Optional.of(directory)))) {
            assertThat(module.backends().getFirst().usable()).isFalse();
            assertThat(module.backends().getFirst().detail()).startsWith("not loaded: ");
            assertThat(module.backends().getLast().usable()).isTrue();
        }
    }

    /** ISO/IEC 19790, section 7.10.3, requires a self-test for each algorithm that the module claims. */
    @Test
    void asksForEachKindOfAlgorithmAtTheStart() {
        assertThat(KnownAnswers.atStart())
                .extracting(it -> it.name().replaceAll(" [a-z ]+$", ""))
                .contains("SHA_1", "SHA256", "SHA512", "SHA3_256", "SHA256_HMAC", "HMAC_DRBG")
                .contains("AES_GCM", "AES_CBC_PAD", "AES_CTR", "AES_KEY_WRAP", "AES_CMAC")
                .contains("SHA256_RSA_PKCS", "ECDSA_SHA256 P-256", "EDDSA", "ECDH1_DERIVE")
                .contains("HKDF_DERIVE", "PKCS5_PBKD2", "ML_KEM", "ML_DSA", "SLH_DSA");
    }

    @Test
    void refusesToStartIfOneBackendIsWrongThoughOthersAreRight() {
        List<KnownAnswer> answers = List.of(KnownAnswers.atStart().stream()
                .filter(answer -> answer.mechanism() == Mechanism.EDDSA)
                .findFirst()
                .orElseThrow()
                .corrupted());
        CryptoStart.Choices choices = new CryptoStart.Choices(
                EnumSet.allOf(BackendLoader.Known.class), answers, List.of(), Operations.MAX_BUFFERED_BYTES);
        assertThatThrownBy(() -> CryptoStart.open(Modules.SETTINGS, choices))
                .isInstanceOf(CryptoStartException.class)
                .hasMessageContaining("self-test failed: EDDSA");
    }

    @Test
    void refusesToStartWithAJarThatHasChangedAndNamesIt(@TempDir Path directory) throws Exception {
        Path jar = Files.createDirectories(directory.resolve("awslc")).resolve("provider.jar");
        Files.writeString(jar, "as it was installed");
        Files.writeString(
                jar.resolveSibling("provider.jar.hmac"), FileIntegrity.tag(jar).toHex());
        CryptoSettings settings = new CryptoSettings(Optional.of(directory));
        CryptoModule.open(settings).close();
        Files.writeString(jar, "as somebody changed it");
        assertThatThrownBy(() -> CryptoModule.open(settings))
                .isInstanceOf(CryptoStartException.class)
                .hasMessageContaining(jar + " does not match its .hmac file");
    }

    @Test
    void refusesToStartWithUnverifiedFilesIfIntegrityIsRequired() {
        CryptoSettings settings = new CryptoSettings(
                Modules.SETTINGS.backendsDirectory(), true, BackendChoice.AUTO, MechanismPolicy.STANDARD);
        assertThatThrownBy(() -> CryptoModule.open(settings))
                .isInstanceOf(CryptoStartException.class)
                .hasMessageContaining(".jar has no .hmac file");
    }

    @Test
    void refusesToStartWithFilesThatAreNotSignedIfTheyHaveToBe(@TempDir Path directory) throws Exception {
        CryptoSettings settings = new CryptoSettings(
                Modules.SETTINGS.backendsDirectory(),
                false,
                Optional.of(Files.write(directory.resolve("key"), new byte[32])),
                BackendChoice.AUTO,
                LibcryptoSettings.SYSTEM,
                MechanismPolicy.STANDARD);
        assertThatThrownBy(() -> CryptoModule.open(settings))
                .isInstanceOf(CryptoStartException.class)
                .hasMessageContaining(".jar is not signed, but crypto.signing-key is set");
    }

    @Test
    void refreshesEverythingOnRequest() {
        try (CryptoModule module = CryptoModule.open(Modules.SETTINGS)) {
            Instant before = Instant.now();
            assertThat(module.repeatSelfTests()).isTrue();
            assertThat(module.backends())
                    .allSatisfy(status -> assertThat(status.tested()).isAfterOrEqualTo(before))
                    .anySatisfy(status -> assertThat(status.tests())
                            .extracting(SelfTestResult::name)
                            .contains("AES_CCM decrypt", "SHA256 digest"));
            assertThat(module.state()).isEqualTo(ModuleState.CRYPTO_OFFICER);
        }
    }

    @Test
    void failsIfAnAnswerIsWrongWhenItIsRetried() {
        List<KnownAnswer> later =
                KnownAnswers.later().stream().map(KnownAnswer::corrupted).toList();
        CryptoStart.Choices choices = new CryptoStart.Choices(
                EnumSet.of(BackendLoader.Known.JDK), List.of(), later, Operations.MAX_BUFFERED_BYTES);
        CryptoModule module = CryptoStart.open(Modules.SETTINGS, choices);
        assertThat(module.repeatSelfTests()).isFalse();
        assertThat(module.state()).isEqualTo(ModuleState.ERROR);
        assertThat(module.backends()).noneMatch(BackendStatus::usable);
    }

    static Stream<Integer> everyAnswer() {
        return IntStream.range(0, KnownAnswers.atStart().size()).boxed();
    }

    @ParameterizedTest
    @MethodSource("everyAnswer")
    void refusesABackendThatFailsAnyKnownAnswerAndNamesIt(int index) {
        KnownAnswer corrupted = KnownAnswers.atStart().get(index).corrupted();
        List<KnownAnswer> answers = List.of(corrupted);
        String name = corrupted.name();
        for (BackendLoader.Known known : BackendLoader.Known.values()) {
            if (!Modules.has(List.of(known.backendName()), corrupted.needed())) {
                continue;
            }
            CryptoStart.Choices choices =
                    new CryptoStart.Choices(EnumSet.of(known), answers, List.of(), Operations.MAX_BUFFERED_BYTES);
            assertThatThrownBy(() -> CryptoStart.open(Modules.SETTINGS, choices))
                    .isInstanceOf(CryptoStartException.class)
                    .hasMessageContaining("self-test failed: " + name + " (")
                    .hasMessageContaining(known.backendName())
                    .hasMessageNotContaining("\n");
        }
    }

    @Test
    void registersNoProviderWithTheJvm() {
        Modules.all();
        assertThat(Arrays.stream(Security.getProviders()).map(java.security.Provider::getName))
                .noneMatch(name -> name.contains("Corretto") || name.startsWith("BC"));
    }

    @Test
    void keepsProviderClassesOutOfItsOwnLoader() {
        assertThatThrownBy(() -> Class.forName("com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider"))
                .isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> Class.forName("org.bouncycastle.crypto.Signer"))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void loadsEachBackendInAnIsolatedLoader() throws Exception {
        ClassLoader awslc = loaderOf(BackendLoader.Known.AWSLC);
        ClassLoader jdk = loaderOf(BackendLoader.Known.JDK);
        assertThat(awslc).isNotSameAs(jdk).isNotSameAs(getClass().getClassLoader());
        assertThatThrownBy(() -> awslc.loadClass("io.craton.hsm.crypto.CryptoModule"))
                .isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> awslc.loadClass("org.slf4j.Logger")).isInstanceOf(ClassNotFoundException.class);
        assertThat(awslc.loadClass("io.craton.hsm.crypto.backend.Backend"))
                .isSameAs(io.craton.hsm.crypto.backend.Backend.class);
    }

    private static ClassLoader loaderOf(BackendLoader.Known known) {
        BackendLoader.Loaded.Ready ready = (BackendLoader.Loaded.Ready) BackendLoader.load(known, Modules.SETTINGS);
        return ready.backend().getClass().getClassLoader();
    }

    @Test
    void runsAPostponedTestBeforeTheFirstKeyOfItsTypeIsGenerated() {
        List<KnownAnswer> answers = KnownAnswers.atStart().stream()
                .map(answer -> answer.mechanism() == Mechanism.ECDSA ? answer.corrupted() : answer)
                .toList();
        CryptoStart.Choices choices = new CryptoStart.Choices(
                EnumSet.of(BackendLoader.Known.JDK), answers, List.of(), Operations.MAX_BUFFERED_BYTES);
        try (CryptoModule module = CryptoStart.open(Modules.SETTINGS, choices.postponingKeyPairs())) {
            assertThat(module.digest(Mechanism.SHA256, new byte[1], 0, 1).isDone())
                    .isTrue();

            assertThat(module.generateKeyPair(
                            Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(NamedCurve.P_256.ecParams())))
                    .isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
            assertThat(module.state()).isEqualTo(ModuleState.ERROR);
        }
    }
}
