package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.mechanism.MechanismParameters.None.NONE;
import static io.craton.hsm.crypto.Modules.done;
import static io.craton.hsm.crypto.custody.TestDevices.DATA;
import static io.craton.hsm.crypto.custody.TestDevices.SOFTWARE;
import static io.craton.hsm.crypto.custody.TestDevices.adopt;
import static io.craton.hsm.crypto.custody.TestDevices.check;
import static io.craton.hsm.crypto.custody.TestDevices.custodian;
import static io.craton.hsm.crypto.custody.TestDevices.generate;
import static io.craton.hsm.crypto.custody.TestDevices.importKey;
import static io.craton.hsm.crypto.custody.TestDevices.kind;
import static io.craton.hsm.crypto.custody.TestDevices.labels;
import static io.craton.hsm.crypto.custody.TestDevices.receive;
import static io.craton.hsm.crypto.custody.TestDevices.refused;
import static io.craton.hsm.crypto.custody.TestDevices.signs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.mechanism.ServiceIndicator;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.custody.TestDevices.Held;
import io.craton.hsm.crypto.engine.ExternalKey;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceProfile;
import io.craton.hsm.cryptoki.DeviceTransport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One SoftHSM2 behind a real helper process, compared with software. */
@SuppressWarnings("NullAway.Init")
class DeviceCustodianTest {

    private static final MechanismParameters.Oaep OAEP =
            new MechanismParameters.Oaep(Hash.SHA_1, Hash.SHA_1, Octets.EMPTY);
    private static final Map<KeyType, Held> IN_SOFTWARE = new EnumMap<>(KeyType.class);
    private static final Map<KeyType, Held> IN_DEVICE = new EnumMap<>(KeyType.class);

    private static SoftHsm store;
    private static DeviceTransport helper;
    private static DeviceCustodian device;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        store = SoftHsm.create(directory);
        store.run("""
        p11 --keypairgen --key-type EC:prime256v1 --label old-ec --id 01 --usage-sign
        p11 --keypairgen --key-type RSA:1024 --label weak --id 02 --usage-sign
        head -c 32 /dev/urandom >key
        for label in craton-wrap alias; do
            p11 --write-object key --type secrkey --key-type AES:32 --label $label --sensitive
        done
        for label in cluster-key old-aes craton-t-0000000100000000000000; do
            p11 --keygen --key-type AES:32 --label $label --sensitive
        done
        """);
        helper = TestDevices.open(store, SoftHsm.MODULE, DeviceProfile.SOFTHSM);
        device = custodian(Arrangement.SINGLE, helper);
        for (KeyType type : List.of(KeyType.RSA, KeyType.EC, KeyType.EC_EDWARDS, KeyType.AES, KeyType.GENERIC_SECRET)) {
            IN_SOFTWARE.put(type, done(generate(SOFTWARE, kind(type).put(AttributeType.EXTRACTABLE, true))));
            IN_DEVICE.put(type, importKey(device, soft(type)));
        }
    }

    @AfterAll
    static void stop() {
        if (helper != null) {
            helper.close();
        }
    }

    private static Held soft(KeyType type) {
        return Objects.requireNonNull(IN_SOFTWARE.get(type));
    }

    private static Held hard(KeyType type) {
        return Objects.requireNonNull(IN_DEVICE.get(type));
    }

    private static Attributes.Builder readable(KeyType type) {
        return kind(type).put(AttributeType.SENSITIVE, false).put(AttributeType.EXTRACTABLE, true);
    }

    private static Octets value(KeyCustodian custodian, KeyMaterial key) {
        try (Secret value = done(custodian.read(KeyType.GENERIC_SECRET, key, AttributeType.VALUE))) {
            return value.withBytes(Octets::copyOf);
        }
    }

    @Test
    void givesTheResultsAndFaultsOfSoftwareWithEveryListedMechanism() {
        assertThat(device.mechanisms())
                .extracting(ServedMechanism::mechanism)
                .contains(
                        Mechanism.SHA256_RSA_PKCS_PSS,
                        Mechanism.RSA_PKCS_OAEP,
                        Mechanism.EDDSA,
                        Mechanism.AES_GCM,
                        Mechanism.AES_CTR,
                        Mechanism.SHA512_HMAC_GENERAL)
                .doesNotContain(Mechanism.ML_DSA, Mechanism.AES_CCM, Mechanism.SHA3_256_HMAC, Mechanism.HKDF_DERIVE);
        SoftAssertions.assertSoftly(softly -> device.mechanisms().stream()
                .map(ServedMechanism::mechanism)
                .filter(it -> device.serves(it, Operation.SIGN) || device.serves(it, Operation.DECRYPT))
                .forEach(mechanism -> IntStream.of(mechanism == Mechanism.RSA_X_509 ? 1 : 0, 15, 32, 256, 257)
                        .forEach(length -> compare(softly, mechanism, length))));
    }

    private static void compare(SoftAssertions softly, Mechanism mechanism, int length) {
        KeyType type = mechanism.keyType().orElseThrow();
        MechanismParameters with =
                DeviceCheck.parameters(mechanism, mechanism.hash().orElse(Hash.SHA_256));
        byte[] data = Octets.ofHex("ff".repeat(length + 1)).toByteArray();
        String what = mechanism + " with " + length + " bytes: %s";
        try (OpenKey hard = hard(type).open(device);
                OpenKey soft = soft(type).open(SOFTWARE);
                OpenKey other = soft(type).counterpart(SOFTWARE)) {
            Map<String, Function<OpenKey, Outcome<?>>> uses = Map.of(
                    "sign",
                            key -> key.sign(mechanism, with, data, 1, length)
                                    .flatMap(it -> other.verify(mechanism, with, data, 1, length, it)),
                    "sign in parts",
                            key -> inParts(key.begin(Operation.SIGN, mechanism, with), data, length)
                                    .flatMap(it -> other.verify(mechanism, with, data, 1, length, it)),
                    "verify", key -> key.verify(mechanism, with, data, 1, length, new byte[16]),
                    "encrypt",
                            key -> key.encrypt(mechanism, with, data, 1, length).map(Octets::wrap),
                    "encrypt in parts",
                            key -> inParts(key.begin(Operation.ENCRYPT, mechanism, with), data, length)
                                    .map(Octets::wrap),
                    "decrypt",
                            key -> other.encrypt(mechanism, with, data, 1, length)
                                    .flatMap(it -> key.decrypt(mechanism, with, it, 0, it.length))
                                    .map(Octets::wrap),
                    "decrypt garbage",
                            key -> key.decrypt(mechanism, with, data, 1, length).map(Octets::wrap));
            uses.forEach((name, use) ->
                    softly.<Object>assertThat(use.apply(hard)).as(what, name).isEqualTo(use.apply(soft)));
        }
    }

    private static Outcome<byte[]> inParts(Outcome<PartialOperation> begun, byte[] data, int length) {
        return begun.flatMap(parts -> parts.update(data, 0, length / 2)
                .flatMap(first -> parts.update(data, length / 2, length - length / 2)
                        .flatMap(second -> parts.finish()
                                .map(last -> Secrets.concatenation(Secrets.concatenation(first, second), last)))));
    }

    @Test
    void hidesBadRsaPaddingAndRefusesVariantsThatADeviceMayIgnore() {
        byte[] garbage = Octets.ofHex("17".repeat(256)).toByteArray();
        try (OpenKey rsa = hard(KeyType.RSA).open(device);
                OpenKey edwards = hard(KeyType.EC_EDWARDS).open(device)) {
            assertThat(done(rsa.decrypt(Mechanism.RSA_PKCS, NONE, garbage, 0, 256)))
                    .isEqualTo(done(rsa.decrypt(Mechanism.RSA_PKCS, NONE, garbage, 0, 256)));
            refused(rsa.unwrap(Mechanism.RSA_PKCS, NONE, garbage), Fault.MECHANISM_INVALID);
            refused(
                    edwards.sign(Mechanism.EDDSA, new MechanismParameters.Eddsa(true, DATA), garbage, 0, 64),
                    Fault.MECHANISM_PARAM_INVALID);
        }
    }

    @Test
    void limitsWhatGoesToTheDeviceButNotWhatTheNodeHashes() {
        int most = ExternalKey.MAX_INPUT_BYTES - 16;
        byte[] data = new byte[2 * most];
        MechanismParameters newIv = new MechanismParameters.GcmNewIv(Octets.EMPTY, 128);
        try (OpenKey aes = hard(KeyType.AES).open(device);
                OpenKey ec = hard(KeyType.EC).open(device)) {
            byte[] sealed = done(aes.encrypt(Mechanism.AES_GCM, newIv, data, 0, most));
            MechanismParameters gcm = new MechanismParameters.Gcm(Octets.copyOf(sealed, 0, 12), Octets.EMPTY, 128);
            assertThat(done(aes.decrypt(Mechanism.AES_GCM, gcm, sealed, 12, most + 16)).length)
                    .isEqualTo(most);
            refused(aes.encrypt(Mechanism.AES_GCM, newIv, data, 0, most + 1), Fault.DATA_LEN_RANGE);
            refused(
                    done(aes.begin(Operation.SIGN, Mechanism.AES_CMAC, NONE)).update(data, 0, most + 17),
                    Fault.DATA_LEN_RANGE);
            assertThat(done(inParts(ec.begin(Operation.SIGN, Mechanism.ECDSA_SHA256, NONE), data, data.length)))
                    .hasSize(64);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "AES_KEY_WRAP,AES",
        "AES_KEY_WRAP_KWP,EC",
        "RSA_AES_KEY_WRAP,RSA",
        "RSA_AES_KEY_WRAP,AES",
        "RSA_PKCS_OAEP,AES"
    })
    void exchangesWrappedKeysWithSoftware(Mechanism mechanism, KeyType type) {
        MechanismParameters with = DeviceCheck.parameters(mechanism, Hash.SHA_1);
        KeyType by = mechanism.keyType().orElseThrow();
        Attributes.Builder wanted =
                mechanism == Mechanism.RSA_PKCS_OAEP ? kind(type).put(AttributeType.VALUE_LEN, 32) : kind(type);
        byte[] in = done(
                soft(by).counterpart(SOFTWARE).wrap(mechanism, with, soft(type).material()));
        Held arrived = done(receive(
                device,
                wanted.put(AttributeType.EXTRACTABLE, true),
                hard(by).open(device).unwrap(mechanism, with, in)));
        assertThat(signs(device, arrived)).isEqualTo(Outcome.OK);
        byte[] out = done(hard(by).counterpart(device).wrap(mechanism, with, arrived.material()));
        Held back = done(receive(SOFTWARE, kind(type), soft(by).open(SOFTWARE).unwrap(mechanism, with, out)));
        assertThat(value(SOFTWARE, back.material()))
                .isEqualTo(value(SOFTWARE, importKey(SOFTWARE, soft(type)).material()));

        in[in.length - 1] ^= 1;
        refused(receive(device, wanted, hard(by).open(device).unwrap(mechanism, with, in)), Fault.WRAPPED_KEY_INVALID);
    }

    @Test
    void keepsOnlyReadableSessionKeysInTheNode() {
        Attributes.Builder session = readable(KeyType.AES).put(AttributeType.TOKEN, false);
        Held dataKey = done(generate(device, session));
        OpenKey aes = hard(KeyType.AES).open(device);
        Held again = done(receive(
                device,
                session,
                aes.unwrap(
                        Mechanism.AES_KEY_WRAP,
                        NONE,
                        done(aes.wrap(Mechanism.AES_KEY_WRAP, NONE, dataKey.material())))));
        assertThat(value(SOFTWARE, again.material())).isEqualTo(value(SOFTWARE, dataKey.material()));
        assertThat(done(dataKey.open(device)
                        .wrap(Mechanism.AES_KEY_WRAP, NONE, hard(KeyType.AES).material())))
                .isEqualTo(done(dataKey.open(SOFTWARE)
                        .wrap(Mechanism.AES_KEY_WRAP, NONE, soft(KeyType.AES).material())));

        Held stored = done(receive(device, readable(KeyType.AES), Outcome.done(dataKey.material())));
        assertThat(stored.material().entry()).isPresent();
        assertThat(value(device, stored.material())).isEqualTo(value(SOFTWARE, dataKey.material()));
        refused(device.open(stored.attributes(), Optional.of(dataKey.material())), Fault.KEY_FUNCTION_NOT_PERMITTED);
        refused(device.accept(stored.attributes(), dataKey.material()), Fault.ACTION_PROHIBITED);

        Held locked = done(generate(device, kind(KeyType.AES)));
        refused(device.read(KeyType.AES, locked.material(), AttributeType.VALUE), Fault.ATTRIBUTE_SENSITIVE);
        refused(
                hard(KeyType.RSA).counterpart(device).wrap(Mechanism.RSA_PKCS_OAEP, OAEP, locked.material()),
                Fault.KEY_UNEXTRACTABLE);
        refused(generate(device, kind(KeyType.HKDF)), Fault.MECHANISM_INVALID);
    }

    @Test
    void derivesWithEcdhInTheDevice() {
        Octets peer = done(generate(SOFTWARE, kind(KeyType.EC)))
                .attributes()
                .bytes(AttributeType.EC_POINT)
                .orElseThrow();
        OpenKey hard = hard(KeyType.EC).open(device);
        BiFunction<OpenKey, MechanismParameters, Outcome<KeyMaterial>> derive =
                (key, with) -> key.derive(Mechanism.ECDH1_DERIVE, with, List.of(), 16);
        MechanismParameters plain = new MechanismParameters.Ecdh(null, Octets.EMPTY, peer);
        MechanismParameters hashed = new MechanismParameters.Ecdh(Hash.SHA_256, DATA, peer);

        Held kept = done(receive(device, kind(KeyType.AES), derive.apply(hard, plain)));
        assertThat(kept.material().entry()).isPresent();
        assertThat(device.checkValue(KeyType.AES, kept.material()))
                .isEqualTo(SOFTWARE.checkValue(
                        KeyType.AES, done(derive.apply(soft(KeyType.EC).open(SOFTWARE), plain))));
        Held shown = done(
                receive(device, readable(KeyType.AES).put(AttributeType.TOKEN, false), derive.apply(hard, hashed)));
        assertThat(value(device, shown.material()))
                .isEqualTo(value(SOFTWARE, done(derive.apply(soft(KeyType.EC).open(SOFTWARE), hashed))));
        refused(
                derive.apply(hard, new MechanismParameters.Ecdh(null, Octets.EMPTY, Octets.ofHex("04".repeat(65)))),
                Fault.MECHANISM_PARAM_INVALID);
    }

    @Test
    void givesEveryCopyOfAKeyOneFingerprintAndTheStandardCheckValue() {
        assertThat(device.fingerprint(importKey(device, soft(KeyType.AES)).material()))
                .isEqualTo(device.fingerprint(hard(KeyType.AES).material()))
                .isNotEqualTo(device.fingerprint(
                        done(generate(device, kind(KeyType.AES))).material()));
        for (KeyType type : List.of(KeyType.AES, KeyType.GENERIC_SECRET)) {
            assertThat(done(device.checkValue(type, hard(type).material())))
                    .isEqualTo(done(SOFTWARE.checkValue(type, soft(type).material())));
        }
    }

    @Test
    void appliesThePolicyAndNeverReportsAnApprovedService() {
        DeviceCustodian approved = custodian(Modules.approved(), Arrangement.SINGLE, helper);
        Held key = done(generate(approved, kind(KeyType.EC)));
        assertThat(signs(approved, key)).isEqualTo(Outcome.OK);
        assertThat(approved.indicator(Mechanism.ECDSA_SHA256, Operation.SIGN, NONE))
                .isEqualTo(ServiceIndicator.OUTSIDE_MODULE);
        refused(key.open(approved).sign(Mechanism.ECDSA_SHA1, NONE, new byte[1], 0, 1), Fault.MECHANISM_INVALID);
        refused(key.open(approved).sign(Mechanism.ECDSA, NONE, new byte[32], 0, 32), Fault.MECHANISM_INVALID);
        refused(generate(approved, kind(KeyType.EC_EDWARDS)), Fault.MECHANISM_INVALID);
        refused(generate(device, kind(KeyType.RSA).put(AttributeType.MODULUS_BITS, 1024)), Fault.KEY_SIZE_RANGE);
        refused(adopt(device, "weak"), Fault.KEY_SIZE_RANGE);
    }

    @Test
    void adoptsKeysWithoutChangingOrDestroyingThem() throws Exception {
        List<String> before = labels(helper);
        Held key = done(adopt(device, "old-ec"));
        assertThat(signs(device, key)).isEqualTo(Outcome.OK);
        assertThat(done(done(adopt(device, "old-aes"))
                        .open(device)
                        .encrypt(Mechanism.AES_ECB, NONE, new byte[16], 0, 16)))
                .hasSize(16);
        assertThat(device.destroy(key.entry().label())).isTrue();
        assertThatThrownBy(() -> device.destroy("old-ec")).isInstanceOf(IllegalArgumentException.class);
        assertThat(labels(helper)).isEqualTo(before);
    }

    @Test
    void neverAdoptsAKeyThatProtectsOthersOrBelongsToAToken() {
        Stream.of(
                        "craton-wrap",
                        "alias",
                        "cluster-key",
                        hard(KeyType.EC).entry().label())
                .forEach(it -> refused(adopt(device, it), Fault.ACTION_PROHIBITED));
        refused(adopt(device, "absent"), Fault.KEY_HANDLE_INVALID);
    }

    @ParameterizedTest
    @CsvSource({
        "EC,--keypairgen --key-type EC:prime256v1 --usage-sign",
        "AES,--keygen --key-type AES:32 --usage-sign --usage-decrypt"
    })
    void refusesAnotherKeyUnderTheSameName(KeyType type, String generation) throws Exception {
        Held key = done(generate(device, kind(type)));
        assertThat(device.destroy(key.entry().label())).isTrue();
        store.run("p11 %s --label %s --id %s"
                .formatted(
                        generation,
                        key.entry().label(),
                        KeyReference.of(key.entry()).name().id().toHex()));
        long before = device.status().wrongKeys();
        refused(signs(device, key), Fault.DEVICE_ERROR);
        assertThat(device.status().wrongKeys()).isEqualTo(before + 1);
    }

    @Test
    void acceptsNoEarlierSignatureAsProofOfAPublicKey() throws Exception {
        List<byte[]> replies = new ArrayList<>();
        DeviceTransport replaying = (request, timeout) -> {
            replies.add(helper.exchange(request, timeout));
            return replies.getFirst().clone();
        };
        KeyIdentity identity = new KeyIdentity(
                Modules.all(), new DeviceMechanisms(List.of()), new DeviceClient(replaying, TestDevices.TIMEOUT));
        Attributes key = KeyReference.of(hard(KeyType.RSA).entry()).key();

        assertThat(identity.matches(key)).isTrue();
        assertThat(identity.matches(key)).isFalse();
    }

    @Test
    void reportsUnknownAndMissingKeysAndRemovesOnlyExpiredTemporaryOnes() throws Exception {
        DeviceEntry lost = done(generate(device, kind(KeyType.EC))).entry();
        assertThat(device.destroy(lost.label())).isTrue();
        DeviceCustodian.Survey survey =
                device.survey(List.of(lost, hard(KeyType.EC).entry()));
        assertThat(survey.missing()).containsExactly(lost.label());
        assertThat(survey.lost()).containsExactly(lost.label());
        assertThat(survey.others())
                .contains(hard(KeyType.AES).entry().label())
                .doesNotContain(hard(KeyType.EC).entry().label(), lost.label(), "old-ec");
        assertThat(labels(helper)).containsAll(survey.others()).noneMatch(it -> it.startsWith("craton-t-"));
    }

    @Test
    @Tag("full")
    void triesEveryMechanismAndLeavesNothingBehind() throws Exception {
        assertThat(check(device, helper))
                .contains(
                        "generate P-521",
                        "import",
                        "CKM_EDDSA sign",
                        "CKM_AES_GCM decrypt",
                        "CKM_RSA_AES_KEY_WRAP unwrap",
                        "CKM_ECDH1_DERIVE derive")
                .doesNotContain("CKM_SHA3_256_HMAC sign");
    }
}
