package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.mechanism.MechanismParameters.None.NONE;
import static io.craton.hsm.crypto.Modules.done;
import static io.craton.hsm.crypto.custody.TestDevices.DATA;
import static io.craton.hsm.crypto.custody.TestDevices.adopt;
import static io.craton.hsm.crypto.custody.TestDevices.check;
import static io.craton.hsm.crypto.custody.TestDevices.custodian;
import static io.craton.hsm.crypto.custody.TestDevices.generate;
import static io.craton.hsm.crypto.custody.TestDevices.kind;
import static io.craton.hsm.crypto.custody.TestDevices.labels;
import static io.craton.hsm.crypto.custody.TestDevices.refused;
import static io.craton.hsm.crypto.custody.TestDevices.signs;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.TestModule;
import io.craton.hsm.core.TpmToken;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.crypto.custody.TestDevices.Held;
import io.craton.hsm.cryptoki.DeviceProfile;
import io.craton.hsm.cryptoki.DeviceTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several devices, devices that fail, and limited ones. A helper process stands for each other node. */
@Tag("full")
@SuppressWarnings("NullAway.Init")
class DeviceArrangementsTest {

    @TempDir
    Path directory;

    private final List<DeviceTransport> helpers = new ArrayList<>();

    @AfterEach
    void stop() {
        helpers.forEach(DeviceTransport::close);
    }

    private TestModule module(String name) throws Exception {
        return TestModule.faulty(SoftHsm.create(directory.resolve(name)));
    }

    private TestModule withWrappingKey(String name, String file) throws Exception {
        TestModule module = module(name);
        module.store().run("""
        [ -e ../%1$s ] || openssl rand -out ../%1$s 32
        p11 --write-object ../%1$s --type secrkey --key-type AES:32 --label craton-wrap --private --sensitive --usage-wrap
        """.formatted(file));
        return module;
    }

    private DeviceTransport helper(TestModule module) {
        helpers.add(TestDevices.open(module.store(), module.module(), DeviceProfile.SOFTHSM));
        return helpers.getLast();
    }

    private static <T> T within(int seconds, Supplier<T> work) {
        return DeviceCustodian.until(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds), work);
    }

    private static void awaitRecovery(DeviceCustodian custodian) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
            custodian.refresh();
            return custodian.status().instances().stream().allMatch(DeviceStatus.Instance::isUp);
        });
    }

    @Test
    void replicatesKeysAndRefillsADeviceThatWasAway() throws Exception {
        TestModule first = withWrappingKey("a", "wrap");
        TestModule second = withWrappingKey("b", "wrap");
        DeviceTransport a = helper(first);
        DeviceTransport b = helper(second);
        DeviceCustodian both = custodian(Arrangement.REPLICATED, a, b);
        assertThat(check(both, b))
                .contains("the same key through node n2", "CKM_SHA256_RSA_PKCS sign", "CKM_SHA256_HMAC sign");
        assertThat(labels(a)).containsExactly("craton-wrap");
        first.once("C_WrapKey", TestModule.Fault.CRASH);
        Held early = done(generate(both, kind(KeyType.EC)));
        assertThat(first.isPending("C_WrapKey")).isFalse();
        awaitRecovery(both);

        first.unplug();
        assertThat(signs(both, early)).isEqualTo(Outcome.OK);
        Held ec = done(generate(both, kind(KeyType.EC)));
        Held aes = done(generate(both, kind(KeyType.AES)));
        assertThat(both.destroy(early.entry().label())).isFalse();
        assertThat(both.survey(List.of(ec.entry())).isComplete()).isFalse();

        first.plugIn();
        awaitRecovery(both);
        assertThat(both.destroy(early.entry().label())).isTrue();
        assertThat(signs(both, ec)).isEqualTo(Outcome.OK);
        assertThat(both.survey(List.of(ec.entry(), aes.entry())))
                .isEqualTo(new DeviceCustodian.Survey(Set.of(), Set.of(), Set.of(), 1, true));
        assertThat(custodian(Arrangement.REPLICATED, a).destroy(ec.entry().label()))
                .isTrue();
        assertThat(signs(both, ec)).isEqualTo(Outcome.OK);
        assertThat(labels(a)).hasSize(3).isEqualTo(labels(b));
        assertThat(done(both.keys())).noneMatch(it -> it.attributes().flag(AttributeType.EXTRACTABLE));

        second.store().run("""
        p11 --keypairgen --key-type EC:prime256v1 --label movable --id 01 --usage-sign --extractable
        p11 --keypairgen --key-type EC:prime256v1 --label fixed --id 02 --usage-sign
        """);
        assertThat(signs(custodian(Arrangement.REPLICATED, a), done(adopt(both, "movable"))))
                .isEqualTo(Outcome.OK);
        refused(adopt(both, "fixed"), Fault.KEY_UNEXTRACTABLE);

        // One instance that has a key is enough.
        DeviceEntry fixed =
                done(adopt(custodian(Arrangement.SHARED, b), "fixed")).entry();
        DeviceCustodian.Survey survey = both.survey(List.of(fixed));
        assertThat(survey.missing()).containsExactly(fixed.label());
        assertThat(survey.lost()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"AES,--keygen --key-type AES:32 --usage-decrypt", "EC,--keypairgen --key-type RSA:1024 --usage-sign"})
    void replacesADamagedReplicaOnlyIfItCanRestoreTheKey(KeyType type, String generation) throws Exception {
        TestModule module = withWrappingKey("a", "wrap");
        DeviceTransport helper = helper(module);
        DeviceCustodian custodian = custodian(Arrangement.REPLICATED, helper);
        Held key = done(generate(custodian, kind(type)));
        assertThat(custodian.destroy(key.entry().label())).isTrue();
        module.store().run("p11 " + generation + " --label " + key.entry().label());
        List<String> before = labels(helper);

        module.once("C_UnwrapKey", TestModule.Fault.DEVICE_ERROR);
        refused(signs(custodian, key), Fault.DEVICE_ERROR);
        assertThat(labels(helper)).isEqualTo(before);

        assertThat(signs(custodian, key)).isEqualTo(Outcome.OK);
        assertThat(custodian.status().refills()).isOne();
        assertThat(labels(helper)).isEqualTo(before);
    }

    @Test
    void refusesAKeyThatTheDeviceProtectsLessThanAsked() throws Exception {
        TestModule module = module("a");
        DeviceCustodian custodian = custodian(Arrangement.SINGLE, helper(module));
        done(generate(custodian, kind(KeyType.AES)));

        module.once("C_GenerateKey", TestModule.Fault.MAKE_EXTRACTABLE);

        refused(generate(custodian, kind(KeyType.AES)), Fault.TEMPLATE_INCONSISTENT);
    }

    @Test
    void copiesNoAdoptedKeyThatItsDeviceRestricts() throws Exception {
        TestModule first = withWrappingKey("a", "wrap");
        first.store().run("""
        p11 --keypairgen --key-type EC:prime256v1 --label free --id 01 --usage-sign --extractable
        p11 --keypairgen --key-type EC:prime256v1 --label bound --id 02 --usage-sign --extractable --allowed-mechanisms ECDSA
        """);
        DeviceTransport b = helper(withWrappingKey("b", "wrap"));
        DeviceCustodian both = custodian(Arrangement.REPLICATED, helper(first), b);
        Held free = done(adopt(both, "free"));
        refused(adopt(both, "bound"), Fault.KEY_UNEXTRACTABLE);
        assertThat(labels(b)).containsExactly(free.entry().label(), "craton-wrap");
    }

    @ParameterizedTest
    @CsvSource({"SHARED,another device", "REPLICATED,another wrapping key"})
    void givesNoKeysToADeviceThatDoesNotBelongToTheOthers(Arrangement arrangement, String problem) throws Exception {
        DeviceTransport odd = helper(withWrappingKey("odd", "other"));
        DeviceTransport right = helper(withWrappingKey("right", "wrap"));
        DeviceCustodian outvoted = custodian(arrangement, odd, right, right);
        assertThat(outvoted.status().own().orElseThrow().problem().orElseThrow())
                .contains(problem);
        Held key = done(generate(outvoted, kind(KeyType.EC)));
        assertThat(signs(outvoted, key)).isEqualTo(Outcome.OK);
        assertThat(labels(odd)).containsExactly("craton-wrap");
        refused(generate(custodian(arrangement, odd, right), kind(KeyType.EC)), Fault.DEVICE_ERROR);
        right.close();
        assertThat(outvoted.destroy(key.entry().label())).isFalse();
    }

    @Test
    void usesTheHelperOfAnotherNodeWhileItsOwnCrashesOrHangs() throws Exception {
        TestModule module = module("shared");
        DeviceTransport own = helper(module);
        DeviceCustodian shared =
                custodian(Arrangement.SHARED, own, helper(new TestModule(module.store(), SoftHsm.MODULE)));
        module.once("C_GenerateKeyPair", TestModule.Fault.CRASH_AFTER);
        Held key = done(generate(shared, kind(KeyType.EC)));
        awaitRecovery(shared);
        assertThat(labels(own)).containsExactly(key.entry().label(), key.entry().label());

        module.once("C_Sign", TestModule.Fault.HANG);
        assertThat(within(10, () -> signs(shared, key))).isEqualTo(Outcome.OK);
        assertThat(signs(shared, key)).isEqualTo(Outcome.OK);
        assertThat(module.isPending("C_Sign")).isFalse();
        assertThat(shared.status().retries()).isEqualTo(2);
    }

    @Test
    void failsWhileASingleDeviceIsAwayAndRemembersNoFailure() throws Exception {
        TestModule module = module("single");
        DeviceTransport own = helper(module);
        DeviceCustodian single = custodian(Arrangement.SINGLE, own);
        Held key = done(generate(single, kind(KeyType.EC)));
        module.once("C_Sign", TestModule.Fault.CRASH);
        assertThat(signs(single, key)).isEqualTo(Outcome.OK);
        assertThat(single.status().retries()).isOne();

        module.unplug();
        single.refresh();
        assertThat(single.status().own().orElseThrow().isUp()).isFalse();
        assertThat(single.mechanisms()).isNotEmpty();
        DeviceCustodian late = custodian(Arrangement.SINGLE, own);
        assertThat(late.mechanisms()).isEmpty();
        OpenKey opened = key.open(late);
        refused(opened.sign(Mechanism.ECDSA, NONE, new byte[32], 0, 32), Fault.DEVICE_ERROR);
        module.plugIn();
        awaitRecovery(late);
        assertThat(done(opened.sign(Mechanism.ECDSA, NONE, DATA.toByteArray(), 0, 32)))
                .hasSize(64);

        module.once("C_Sign", TestModule.Fault.HANG);
        long began = System.nanoTime();
        refused(within(1, () -> signs(late, key)), Fault.DEVICE_ERROR);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(30));
    }

    @Test
    void sparesTheOtherHelpersWhenARequestHasCrashedTwo() throws Exception {
        TestModule first = withWrappingKey("a", "wrap");
        TestModule second = withWrappingKey("b", "wrap");
        TestModule third = withWrappingKey("c", "wrap");
        DeviceCustodian all = custodian(Arrangement.REPLICATED, helper(first), helper(second), helper(third));
        Held key = done(generate(all, kind(KeyType.EC)));
        List.of(first, second, third).forEach(it -> it.once("C_Sign", TestModule.Fault.CRASH));

        refused(signs(all, key), Fault.DEVICE_ERROR);

        assertThat(third.isPending("C_Sign")).isTrue();
    }

    @Test
    void worksWithinTheLimitsOfNxp() throws Exception {
        TestModule module = TestModule.nxp(SoftHsm.create(directory));
        try (DeviceTransport helper = TestDevices.open(module.store(), module.module(), DeviceProfile.NXP_HSE)) {
            assertThat(check(custodian(Arrangement.SINGLE, helper), helper))
                    .contains(
                            "CKM_ECDSA_SHA256 sign",
                            "CKM_SHA256_RSA_PKCS sign",
                            "CKM_AES_CBC decrypt",
                            "CKM_AES_CMAC sign")
                    .noneMatch(it -> it.matches(".*(GCM|unwrap|derive).*"));
        }
    }

    @Test
    void keepsKeysInATpmAcrossItsRestart() throws Exception {
        try (TpmToken tpm = TpmToken.create(directory);
                DeviceTransport helper = TestDevices.open(tpm)) {
            DeviceCustodian single = custodian(Arrangement.SINGLE, helper);
            Held key = done(generate(single, kind(KeyType.EC)));
            assertThat(signs(single, key)).isEqualTo(Outcome.OK);
            // The resource manager lets one client load 27 objects, and a pair has two.
            for (int i = 0; i < 15; i++) {
                assertThat(signs(single, done(generate(single, kind(KeyType.EC)))))
                        .isEqualTo(Outcome.OK);
            }
            tpm.stop();
            refused(signs(single, key), Fault.DEVICE_ERROR);
            tpm.start();
            awaitRecovery(single);
            assertThat(signs(single, key)).isEqualTo(Outcome.OK);
            // tpm2-pkcs11 1.9 generates P-521 keys with which it cannot sign.
            assertThat(check(single, helper, "generate P-521"))
                    .contains("CKM_ECDSA sign", "CKM_SHA256_RSA_PKCS sign", "CKM_RSA_PKCS_OAEP decrypt")
                    .noneMatch(it -> it.matches(".*(GCM|unwrap).*"));
        }
    }
}
