package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.mechanism.MechanismParameters.None.NONE;
import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.TestModule;
import io.craton.hsm.core.TpmToken;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyPairAttributes;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceProfile;
import io.craton.hsm.cryptoki.DeviceSettings;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.cryptoki.KeySlots;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Template;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Calls custodians in the way of a token. */
final class TestDevices {

    static final KeyCustodian SOFTWARE = new SoftwareCustodian(Modules.all());
    static final Octets DATA = Octets.ofHex("5a".repeat(32));

    /** No test waits for it, so it suits the slowest machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    record Held(Attributes attributes, KeyMaterial material) {
        static Held of(Attributes wanted, CheckedKey made) {
            return new Held(
                    wanted.toBuilder().putAll(made.facts()).build(),
                    made.material().orElseThrow());
        }

        DeviceEntry entry() {
            return material.entry().orElseThrow();
        }

        OpenKey open(KeyCustodian custodian) {
            return done(custodian.open(attributes, Optional.of(material)));
        }

        /** The public key, or the secret key itself. */
        OpenKey counterpart(KeyCustodian custodian) {
            return KeyIdentity.parse(attributes)
                    .map(it -> done(custodian.open(it, Optional.empty())))
                    .orElseGet(() -> open(custodian));
        }
    }

    private TestDevices() {}

    static DeviceTransport open(SoftHsm store, Path module, DeviceProfile profile) {
        return new DeviceSettings.Local(
                        module,
                        SoftHsm.LABEL,
                        store.pinFile(),
                        profile,
                        store.environment(),
                        TestModule.NXP_KEY_SLOTS.stream()
                                .flatMap(it -> KeySlots.parse(it).stream())
                                .toList(),
                        2,
                        TIMEOUT)
                .open();
    }

    static DeviceTransport open(TpmToken tpm) {
        return new DeviceSettings.Local(
                        TpmToken.MODULE,
                        TpmToken.LABEL,
                        tpm.pinFile(),
                        DeviceProfile.TPM2,
                        tpm.environment(),
                        List.of(),
                        2,
                        TIMEOUT)
                .open();
    }

    static DeviceCustodian custodian(Arrangement arrangement, DeviceTransport own, DeviceTransport... others) {
        return custodian(Modules.all(), arrangement, own, others);
    }

    static DeviceCustodian custodian(
            CryptoModule module, Arrangement arrangement, DeviceTransport own, DeviceTransport... others) {
        Map<String, DeviceTransport> nodes = new TreeMap<>();
        Stream.of(others).forEach(it -> nodes.put("n" + (nodes.size() + 2), it));
        DeviceCustodian custodian = new DeviceCustodian(
                module,
                new DeviceSetup(
                        "hsm",
                        arrangement,
                        Optional.of("craton-wrap"),
                        Set.of("cluster-key"),
                        TIMEOUT,
                        Optional.of(own),
                        () -> nodes));
        custodian.refresh();
        return custodian;
    }

    /** A sensitive token key. */
    static Attributes.Builder kind(KeyType type) {
        return Attributes.builder()
                .put(type.isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY)
                .put(type)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.SENSITIVE, true);
    }

    static KeyCustodian planned(KeyCustodian custodian, Attributes key) {
        return custodian.plan(key).map(KeyCustodian.Creation::custodian).orElse(custodian);
    }

    static Outcome<Held> generate(KeyCustodian custodian, Attributes.Builder wanted) {
        Attributes key = wanted.build();
        KeyCustodian planned = planned(custodian, key);
        KeyType type = key.keyType().orElseThrow();
        Outcome<CheckedKey> made = switch (type) {
            case RSA ->
                planned.generateKeyPair(
                        Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                        new KeyPairAttributes.Wanted.Rsa(
                                key.number(AttributeType.MODULUS_BITS)
                                        .orElse(2048L)
                                        .intValue(),
                                Octets.ofHex("010001")));
            case EC ->
                planned.generateKeyPair(
                        Mechanism.EC_KEY_PAIR_GEN,
                        new KeyPairAttributes.Wanted.Ec(
                                NamedCurve.named("P-256").orElseThrow().ecParams()));
            case EC_EDWARDS ->
                planned.generateKeyPair(
                        Mechanism.EC_EDWARDS_KEY_PAIR_GEN, new KeyPairAttributes.Wanted.Octet(ParameterSet.ED25519));
            default ->
                planned.generateSecretKey(type, type == KeyType.AES ? 32 : 64)
                        .map(it -> new CheckedKey(Attributes.NONE, Optional.of(it)));
        };
        return made.map(it -> Held.of(key, it));
    }

    static Held importKey(KeyCustodian custodian, Held software) {
        return done(receive(custodian, software.attributes.toBuilder(), Outcome.done(software.material)));
    }

    static Outcome<Held> receive(KeyCustodian custodian, Attributes.Builder wanted, Outcome<KeyMaterial> material) {
        Attributes key = wanted.build();
        return material.flatMap(it -> planned(custodian, key).accept(key, it)).map(it -> Held.of(key, it));
    }

    static Outcome<Held> adopt(DeviceCustodian custodian, String label) {
        return custodian
                .find(DeviceAttributes.text(label), Octets.EMPTY)
                .flatMap(it -> receive(
                        custodian,
                        it.attributes().toBuilder().put(AttributeType.TOKEN, true),
                        Outcome.done(custodian.adoption(it))));
    }

    /** Signs, and verifies the signature. */
    static Outcome<Outcome.Unit> signs(KeyCustodian custodian, Held key) {
        try (OpenKey own = key.open(custodian);
                OpenKey other = key.counterpart(custodian)) {
            Mechanism mechanism = switch (own.type()) {
                case RSA -> Mechanism.SHA256_RSA_PKCS;
                case EC -> Mechanism.ECDSA_SHA256;
                case AES -> Mechanism.AES_CMAC;
                default -> Mechanism.SHA256_HMAC;
            };
            byte[] data = DATA.toByteArray();
            return own.sign(mechanism, NONE, data, 0, data.length)
                    .flatMap(it -> other.verify(mechanism, NONE, data, 0, data.length, it));
        }
    }

    /** Of all objects, including session objects. */
    static List<String> labels(DeviceTransport device) throws Pkcs11Exception {
        return new DeviceClient(device, TIMEOUT)
                .find(new Pkcs11Template(), Cryptoki.CKA_LABEL).stream()
                        .map(it -> it.attributes().text(Cryptoki.CKA_LABEL).orElse(""))
                        .sorted()
                        .toList();
    }

    /** Checks a device, and returns the names of what works. No key may remain. */
    static List<String> check(DeviceCustodian custodian, DeviceTransport device, String... mayFail)
            throws Pkcs11Exception {
        List<String> before = labels(device);
        List<DeviceCheck.Result> results = custodian.check();

        assertThat(labels(device)).isEqualTo(before);
        assertThat(results)
                .filteredOn(it -> it.verdict() == DeviceCheck.Verdict.FAILS
                        && !List.of(mayFail).contains(it.name()))
                .isEmpty();
        return results.stream()
                .filter(it -> it.verdict() == DeviceCheck.Verdict.WORKS)
                .map(DeviceCheck.Result::name)
                .toList();
    }

    static void refused(Outcome<?> outcome, Fault fault) {
        assertThat(outcome).isEqualTo(Outcome.refused(fault));
    }
}
