package io.craton.hsm.cryptoki;

import static io.craton.hsm.cryptoki.Cryptoki.CKA_CLASS;
import static io.craton.hsm.cryptoki.Cryptoki.CKA_EXTRACTABLE;
import static io.craton.hsm.cryptoki.Cryptoki.CKA_LABEL;
import static io.craton.hsm.cryptoki.Cryptoki.CKA_MODULUS;
import static io.craton.hsm.cryptoki.Cryptoki.CKA_TOKEN;
import static io.craton.hsm.cryptoki.Cryptoki.CKA_VALUE;
import static io.craton.hsm.cryptoki.Cryptoki.CKK_AES;
import static io.craton.hsm.cryptoki.Cryptoki.CKK_RSA;
import static io.craton.hsm.cryptoki.Cryptoki.CKM_AES_GCM;
import static io.craton.hsm.cryptoki.Cryptoki.CKM_AES_KEY_GEN;
import static io.craton.hsm.cryptoki.Cryptoki.CKM_AES_KEY_WRAP_KWP;
import static io.craton.hsm.cryptoki.Cryptoki.CKM_RSA_PKCS_OAEP;
import static io.craton.hsm.cryptoki.Cryptoki.CKO_PRIVATE_KEY;
import static io.craton.hsm.cryptoki.Cryptoki.CKO_PUBLIC_KEY;
import static io.craton.hsm.cryptoki.Cryptoki.CKO_SECRET_KEY;
import static io.craton.hsm.cryptoki.TestKeys.AES_KEY_GEN;
import static io.craton.hsm.cryptoki.TestKeys.ECDSA;
import static io.craton.hsm.cryptoki.TestKeys.EC_POINT;
import static io.craton.hsm.cryptoki.TestKeys.PATIENT;
import static io.craton.hsm.cryptoki.TestKeys.aes;
import static io.craton.hsm.cryptoki.TestKeys.assertUnavailable;
import static io.craton.hsm.cryptoki.TestKeys.generatePair;
import static io.craton.hsm.cryptoki.TestKeys.hasEnded;
import static io.craton.hsm.cryptoki.TestKeys.helpers;
import static io.craton.hsm.cryptoki.TestKeys.key;
import static io.craton.hsm.cryptoki.TestKeys.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.TestModule;
import io.craton.hsm.core.TestModule.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class DeviceProcessTest {
    private static final Duration SHORT = Duration.ofSeconds(3);

    @TempDir
    Path directory;

    private TestModule module;
    private DeviceTransport transport;
    private DeviceClient device;

    private void open(DeviceProfile profile, Duration timeout) throws Exception {
        SoftHsm store = SoftHsm.create(directory);
        module = profile == DeviceProfile.NXP_HSE ? TestModule.nxp(store) : TestModule.faulty(store);
        List<KeySlots> slots = List.of(new KeySlots("ec", 2, 0, 1), new KeySlots("aes", 1, 0, 0));
        // One session more than the imitation of NXP's module has.
        transport = new DeviceSettings.Local(
                        module.module(),
                        SoftHsm.LABEL,
                        store.pinFile(),
                        profile,
                        module.environment(),
                        slots,
                        16,
                        timeout)
                .open();
        device = new DeviceClient(transport, PATIENT);
    }

    @AfterEach
    void stop() {
        if (transport != null) {
            transport.close();
        }
    }

    @Test
    void wrapsDerivesAndEncryptsInStandardTerms() throws Exception {
        open(DeviceProfile.SOFTHSM, PATIENT);
        assertThat(device.describe().mechanisms()).containsKey(CKM_AES_KEY_WRAP_KWP);
        Pkcs11Mechanism kwp = Pkcs11Mechanism.of(CKM_AES_KEY_WRAP_KWP);
        DeviceKey kek = device.generate(AES_KEY_GEN, aes("kek")).key();
        DeviceKey original = device.generate(AES_KEY_GEN, aes("original").flag(CKA_EXTRACTABLE, true))
                .key();
        DeviceKey copy = device.unwrap(kwp, kek, device.wrap(kwp, kek, original), key(CKO_SECRET_KEY, CKK_AES, "copy"))
                .key();
        Pkcs11Mechanism gcm = Pkcs11Mechanism.aesGcm(new byte[12], new byte[] {1});
        byte[] large = new byte[1 << 20];
        new Random(1).nextBytes(large);
        byte[] encrypted = device.encrypt(gcm, original, large);
        assertThat(device.decrypt(gcm, copy, encrypted)).isEqualTo(large);
        encrypted[0] ^= 1;
        assertThatThrownBy(() -> device.decrypt(gcm, copy, encrypted))
                .matches(e -> ((Pkcs11Exception) e).code() > 0, "the module's answer");

        byte[] point = generatePair(device, "pair");
        Pkcs11Mechanism ecdh = Pkcs11Mechanism.structure(0x1050, 1, 0, new byte[0], point.length, point);
        Pkcs11Template readable = aes("shared").flag(CKA_TOKEN, false).flag(CKA_EXTRACTABLE, true);
        assertThat(device.derive(ecdh, DeviceKey.labelled(CKO_PRIVATE_KEY, "pair"), readable, CKA_VALUE)
                        .attributes()
                        .bytes(CKA_VALUE)
                        .orElseThrow())
                .hasSize(32);
        assertThatThrownBy(() -> device.destroy(DeviceKey.labelled(CKO_SECRET_KEY, "")))
                .hasMessageContaining("needs a label");
        assertThat(labels()).containsExactlyInAnyOrder("kek", "original", "copy", "pair", "pair");

        for (int i = 0; i < 5; i++) {
            device.create(new Pkcs11Template().number(CKA_CLASS, 0).bytes(CKA_VALUE, new byte[40_000]));
        }
        assertThat(device.find(new Pkcs11Template().number(CKA_CLASS, 0), CKA_VALUE))
                .as("three pages")
                .extracting(DeviceObject::key)
                .hasSize(5)
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("full")
    void losesNoNewKeyOfSoftHsmUnderLoad() throws Exception {
        SoftHsm store = SoftHsm.create(directory);
        transport = new DeviceSettings.Local(
                        SoftHsm.MODULE,
                        SoftHsm.LABEL,
                        store.pinFile(),
                        DeviceProfile.SOFTHSM,
                        store.environment(),
                        List.of(),
                        8,
                        PATIENT)
                .open();
        device = new DeviceClient(transport, PATIENT);
        List<FutureTask<Boolean>> users = Stream.of("a", "b", "c", "d", "e", "f")
                .map(label -> new FutureTask<>(() -> {
                    for (int i = 0; i < 20; i++) {
                        generatePair(device, label);
                        for (int j = 0; j < 20; j++) {
                            sign(device, label);
                        }
                        device.destroy(DeviceKey.labelled(CKO_PRIVATE_KEY, label));
                        device.destroy(DeviceKey.labelled(CKO_PUBLIC_KEY, label));
                    }
                    return true;
                }))
                .toList();

        users.forEach(Thread::startVirtualThread);

        for (FutureTask<Boolean> user : users) {
            user.get();
        }
        assertThat(labels()).isEmpty();
    }

    private List<String> labels() throws Pkcs11Exception {
        return device.find(new Pkcs11Template(), CKA_LABEL).stream()
                .map(it -> it.attributes().text(CKA_LABEL).orElseThrow())
                .toList();
    }

    @Test
    void aCrashCostsOneRetryAndCreatesNoSecondKey() throws Exception {
        open(DeviceProfile.GENERIC, PATIENT);
        device.describe();
        long pid = helpers(module).getFirst().pid();
        assertThat(Path.of("/proc/" + pid + "/limits")).content().containsPattern("core file size +0 +0");
        module.once("C_GenerateKeyPair", Fault.CRASH_AFTER);

        assertUnavailable(() -> generatePair(device, "pair"), "ended unexpectedly");
        generatePair(device, "pair");

        assertThat(labels()).containsExactly("pair", "pair");
        assertThat(transport.restarts()).isOne();
        assertThat(Path.of("hs_err_pid" + pid + ".log")).doesNotExist();
    }

    @Test
    void findsItsKeysAgainWhenTheDeviceIsBack() throws Exception {
        open(DeviceProfile.GENERIC, PATIENT);
        generatePair(device, "pair");
        sign(device, "pair");
        DeviceKey handle = device.find(new Pkcs11Template()).getFirst().key();

        module.unplug();
        assertUnavailable(() -> sign(device, "pair"), "CKR_DEVICE_REMOVED");
        module.plugIn();
        awaitSignature();
        assertUnavailable(() -> device.destroy(handle), "reconnected");

        Path away = Files.move(module.store().tokens(), directory.resolve("away"));
        assertUnavailable(() -> device.destroy(DeviceKey.labelled(CKO_PRIVATE_KEY, "pair")), "");
        Files.move(away, module.store().tokens());
        awaitSignature();
        assertThat(transport.restarts()).isZero();
    }

    @Test
    void reconnectsAfterABadCiphertextOnlyIfTheDeviceHasFailed() throws Exception {
        open(DeviceProfile.SOFTHSM, PATIENT);
        // A handle is valid until the module is initialised again.
        DeviceKey handle = device.generate(AES_KEY_GEN, aes("key")).key();
        Pkcs11Mechanism gcm = Pkcs11Mechanism.aesGcm(new byte[12], new byte[1]);
        Pkcs11Mechanism kwp = Pkcs11Mechanism.of(CKM_AES_KEY_WRAP_KWP);
        Pkcs11Template copy = key(CKO_SECRET_KEY, CKK_AES, "copy");

        module.once("C_Decrypt", Fault.DEVICE_ERROR);
        assertThatThrownBy(() -> device.decrypt(gcm, handle, new byte[32]))
                .hasMessageContaining("C_Decrypt returned CKR_DEVICE_ERROR");
        module.once("C_UnwrapKey", Fault.DEVICE_ERROR);
        assertThatThrownBy(() -> device.unwrap(kwp, handle, new byte[40], copy))
                .hasMessageContaining("C_UnwrapKey returned CKR_DEVICE_ERROR");
        assertThat(device.encrypt(gcm, handle, new byte[16])).hasSize(32);

        // A code that clearly blames the input is followed by the same probe.
        assertThatThrownBy(() -> device.unwrap(kwp, handle, new byte[3], copy)).hasMessageContaining("LEN_RANGE");
        module.once("C_GenerateRandom", Fault.DEVICE_ERROR);
        assertUnavailable(() -> device.unwrap(kwp, handle, new byte[3], copy), "reconnected");
    }

    private void awaitSignature() {
        await().atMost(PATIENT).ignoreExceptions().until(() -> sign(device, "pair").length == 64);
    }

    @Test
    void keepsAcknowledgedKeysWithinTheLimitsOfNxp() throws Exception {
        open(DeviceProfile.NXP_HSE, PATIENT);
        assertThat(device.describe().inWords()).endsWith(", experimental profile nxp-hse");
        assertThat(device.describe().mechanisms())
                .containsKeys(CKM_AES_KEY_GEN, CKM_RSA_PKCS_OAEP)
                .doesNotContainKeys(CKM_AES_GCM, CKM_AES_KEY_WRAP_KWP);
        device.generate(AES_KEY_GEN, aes("secret"));
        generatePair(device, "first");
        byte[] point = generatePair(device, "second");
        assertThatThrownBy(() -> generatePair(device, "third")).hasMessageContaining("no free slot");

        module.once("C_Sign", Fault.CRASH);
        assertUnavailable(() -> sign(device, "second"), "ended unexpectedly");

        DeviceKey second = DeviceKey.labelled(CKO_PUBLIC_KEY, "second");
        assertThat(device.attributes(second, EC_POINT).bytes(EC_POINT)).hasValue(point);
        assertThat(device.verify(ECDSA, second, new byte[32], sign(device, "second")))
                .isTrue();
        assertThat(device.verify(ECDSA, second, new byte[32], sign(device, "first")))
                .isFalse();
        device.destroy(DeviceKey.labelled(CKO_PRIVATE_KEY, "first"));
        assertThatThrownBy(() -> sign(device, "first")).matches(e -> ((Pkcs11Exception) e).isMissingKey());

        module.once("C_GenerateKeyPair", Fault.CRASH_AFTER);
        assertUnavailable(() -> generatePair(device, "unsaved"), "ended unexpectedly");
        assertThat(labels()).containsExactlyInAnyOrder("secret", "second");
    }

    @Test
    @Tag("full")
    void triesAPinThatWasChangedOnTheDeviceOnlyOnce() throws Exception {
        open(DeviceProfile.GENERIC, PATIENT);
        device.describe();
        module.unplug();
        assertUnavailable(device::describe, "");
        module.store().run("p11 --change-pin --new-pin another-pin");
        module.plugIn();
        await().atMost(PATIENT).untilAsserted(() -> assertUnavailable(device::describe, "rejected the PIN"));

        assertUnavailable(device::describe, "rejected the PIN");
        assertThat(transport.restarts()).isZero();
        assertThat(helpers(module)).isEmpty();
        Files.setLastModifiedTime(Files.writeString(module.store().pinFile(), "another-pin"), FileTime.fromMillis(0));
        assertThat(device.describe().token().label()).isEqualTo(SoftHsm.LABEL);
    }

    @Test
    @Tag("full")
    void replacesAHelperThatHangsAlsoWhenNobodyWaits() throws Exception {
        open(DeviceProfile.GENERIC, SHORT);
        await().atMost(PATIENT).ignoreExceptions().until(() -> generatePair(device, "pair").length > 0);
        ProcessHandle helper = helpers(module).getFirst();
        module.once("C_Sign", Fault.HANG);

        assertUnavailable(() -> sign(new DeviceClient(transport, Duration.ofMillis(50)), "pair"), "did not answer");

        await().atMost(PATIENT).until(() -> hasEnded(helper));
        awaitSignature();
    }

    @Test
    @Tag("full")
    void waitsForASlowRsaGenerationAndTheRequestsBehindIt() throws Exception {
        open(DeviceProfile.GENERIC, SHORT);
        module.once("C_GenerateKeyPair", Fault.HANG);
        DeviceDescription idle = device.describe();
        long modulusBits = 0x121;
        FutureTask<DeviceObject> generation = new FutureTask<>(() -> device.generatePair(
                Pkcs11Mechanism.of(0),
                key(CKO_PUBLIC_KEY, CKK_RSA, "rsa").number(modulusBits, 1024),
                key(CKO_PRIVATE_KEY, CKK_RSA, "rsa"),
                CKA_MODULUS));
        Thread.startVirtualThread(generation);
        await().atMost(PATIENT).until(() -> !module.isPending("C_GenerateKeyPair"));

        DeviceClient impatient = new DeviceClient(transport, SHORT.plusSeconds(1));
        assertThat(impatient.describe()).as("the health check").isEqualTo(idle);
        assertUnavailable(() -> impatient.find(new Pkcs11Template()), "did not answer in time");
        module.release();

        assertThat(generation.get().attributes().bytes(CKA_MODULUS)).isPresent();
    }

    @Test
    @Tag("full")
    void pausesBetweenStartsOfAHelperThatKeepsCrashing() throws Exception {
        open(DeviceProfile.GENERIC, PATIENT);
        await().atMost(PATIENT).untilAsserted(() -> {
            module.once("C_Initialize", Fault.CRASH);
            assertUnavailable(device::describe, "started again within");
        });

        await().atMost(PATIENT).ignoreExceptions().until(() -> labels().isEmpty());
    }
}
