package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.EXTRACTABLE;
import static io.craton.hsm.core.object.AttributeType.SENSITIVE;
import static io.craton.hsm.core.object.AttributeType.UNIQUE_ID;
import static io.craton.hsm.core.object.AttributeType.VALUE_LEN;
import static io.craton.hsm.crypto.custody.DeviceFaults.orFail;
import static io.craton.hsm.crypto.custody.DeviceFaults.require;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyPairAttributes;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.ExternalKey;
import io.craton.hsm.crypto.engine.ExternalKey.Failure;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Probes which operations a device supports, because lists of mechanisms are not reliable. It goes the way of an
 * application's request, with temporary keys that it destroys again.
 */
public final class DeviceCheck {

    public enum Verdict {
        WORKS,
        /** The device lists the mechanism, or the arrangement needs it. */
        FAILS,
        UNSUPPORTED
    }

    public record Result(String name, Verdict verdict, String detail) {}

    private static final int DATA_BYTES = 32;

    private final CryptoModule module;
    private final DeviceRouter router;
    private final List<Result> results = new ArrayList<>();
    private final List<String> labels = new ArrayList<>();

    /** The first key of each type that the device has made. */
    private final Map<KeyType, KeyReference> keys = new EnumMap<>(KeyType.class);

    private DeviceCheck(CryptoModule module, DeviceRouter router) {
        this.module = module;
        this.router = router;
    }

    static List<Result> run(CryptoModule module, DeviceRouter all) {
        DeviceSetup setup = all.setup;
        DeviceCheck check = new DeviceCheck(
                module,
                new DeviceRouter(new DeviceSetup(
                        setup.name(),
                        setup.arrangement(),
                        setup.wrappingKey(),
                        setup.reservedLabels(),
                        setup.timeout(),
                        setup.own(),
                        setup.own().isPresent() ? Map::of : setup.others())));
        try {
            check.run(all);
        } finally {
            // This must happen even if the time is up.
            ScopedValue.where(DeviceRouter.DEADLINE, System.nanoTime() + TimeUnit.MINUTES.toNanos(1))
                    .run(() -> check.cleanUp(all));
        }
        return List.copyOf(check.results);
    }

    private void run(DeviceRouter all) {
        note(
                "connection",
                true,
                () -> router.call(
                        router.onRightDevice((_, client) -> client.describe().inWords())));
        if (results.getFirst().verdict != Verdict.WORKS) {
            return;
        }
        generateKeys();
        note("import", true, this::importKey);
        DeviceMechanisms possible = new DeviceMechanisms(List.of());
        for (ServedMechanism served : module.mechanisms()) {
            Mechanism mechanism = served.mechanism();
            for (Operation operation : List.of(Operation.SIGN, Operation.DECRYPT, Operation.UNWRAP, Operation.DERIVE)) {
                if (served.operations().contains(operation) && possible.offers(mechanism, operation)) {
                    KeyReference key = keys.get(mechanism.keyType().orElseThrow());
                    String name = "CKM_" + mechanism + " " + operation.name().toLowerCase(Locale.ROOT);
                    boolean isListed = router.mechanisms().offers(mechanism, operation);
                    if (key == null) {
                        results.add(new Result(
                                name,
                                Verdict.UNSUPPORTED,
                                isListed ? "listed, but the device made no key to try it with" : ""));
                    } else {
                        note(name, isListed, () -> tryMechanism(key, mechanism, operation));
                    }
                }
            }
        }
        tryOtherNodes(all);
    }

    private void note(String name, boolean isListed, Supplier<String> trial) {
        try {
            results.add(
                    isListed
                            ? new Result(name, Verdict.WORKS, trial.get())
                            : new Result(name, Verdict.UNSUPPORTED, ""));
        } catch (Failure e) {
            boolean isLacking = EnumSet.of(
                            Fault.CURVE_NOT_SUPPORTED, Fault.FUNCTION_NOT_SUPPORTED, Fault.KEY_NOT_WRAPPABLE)
                    .contains(e.fault());
            results.add(
                    new Result(name, isLacking ? Verdict.UNSUPPORTED : Verdict.FAILS, String.valueOf(e.getMessage())));
        }
    }

    private void generateKeys() {
        for (NamedCurve curve : Stream.of("P-256", "P-384", "P-521")
                .flatMap(it -> NamedCurve.named(it).stream())
                .toList()) {
            generatePair(
                    curve.toString(), Mechanism.EC_KEY_PAIR_GEN, new KeyPairAttributes.Wanted.Ec(curve.ecParams()));
        }
        generatePair(
                "RSA-2048",
                Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                new KeyPairAttributes.Wanted.Rsa(2048, Octets.ofHex("010001")));
        generatePair(
                "Ed25519", Mechanism.EC_EDWARDS_KEY_PAIR_GEN, new KeyPairAttributes.Wanted.Octet(ParameterSet.ED25519));
        generate("AES-256", Mechanism.AES_KEY_GEN, it -> it.generateSecret(KeyType.AES, DATA_BYTES));
        generate(
                "HMAC key",
                Mechanism.GENERIC_SECRET_KEY_GEN,
                it -> it.generateSecret(KeyType.GENERIC_SECRET, Hash.SHA_512.bytes()));
    }

    private void generatePair(String name, Mechanism mechanism, KeyPairAttributes.Wanted wanted) {
        generate(name, mechanism, it -> it.generatePair(mechanism, wanted));
    }

    private void generate(String name, Mechanism mechanism, Function<DeviceCreation, CheckedKey> make) {
        KeyType type = mechanism.keyType().orElseThrow();
        Operation operation = type.isSecret() ? Operation.GENERATE : Operation.GENERATE_KEY_PAIR;
        note(
                "generate " + name,
                module.serves(mechanism, operation) && router.mechanisms().offers(mechanism, operation),
                () -> {
                    keys.putIfAbsent(type, create(kind(type), make));
                    return "";
                });
    }

    private String importKey() {
        SoftwareCustodian software = new SoftwareCustodian(module);
        try (KeyMaterial value = orFail(software.generateSecretKey(KeyType.AES, DATA_BYTES))) {
            keys.putIfAbsent(
                    KeyType.AES,
                    create(kind(KeyType.AES), it -> it.importKey(orFail(software.accept(it.key(), value)))));
            return "AES-256";
        } catch (Failure e) {
            // No mechanism says whether a device takes keys in plain form, and many refuse.
            throw new Failure(Fault.FUNCTION_NOT_SUPPORTED, String.valueOf(e.getMessage()));
        }
    }

    private static Attributes.Builder kind(KeyType type) {
        return Attributes.builder()
                .put(type.isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY)
                .put(type)
                .put(SENSITIVE, true);
    }

    private KeyReference create(Attributes.Builder key, Function<DeviceCreation, CheckedKey> make) {
        labels.add(KeyReference.temporaryLabel());
        return make.apply(new DeviceCreation(module, router, labels.getLast(), key.build()))
                .material()
                .flatMap(KeyReference::of)
                .orElseThrow();
    }

    private String tryMechanism(KeyReference key, Mechanism mechanism, Operation operation) {
        try {
            tryWith(
                    key,
                    mechanism,
                    operation,
                    parameters(mechanism, mechanism.hash().orElse(Hash.SHA_256)));
            return "";
        } catch (Failure e) {
            if (e.fault() != Fault.MECHANISM_PARAM_INVALID
                    || (mechanism != Mechanism.RSA_PKCS_OAEP && mechanism != Mechanism.RSA_AES_KEY_WRAP)) {
                throw e;
            }
            tryWith(key, mechanism, operation, parameters(mechanism, Hash.SHA_1));
            return "with SHA-1, but not with SHA-256";
        }
    }

    /** The node checks what a private key computes. A secret key must reverse or repeat its own result. */
    private void tryWith(KeyReference key, Mechanism mechanism, Operation operation, MechanismParameters parameters) {
        byte[] random = KeyReference.random(DATA_BYTES).toByteArray();
        byte[] data = mechanism == Mechanism.RSA_PKCS
                ? ExternalKey.signatureInput(Mechanism.SHA256_RSA_PKCS, random)
                : random;
        try (OpenKey own = orFail(DeviceOpenKey.open(module, router, key.key(), Optional.of(key.material())));
                OpenKey other = key.type().isSecret()
                        ? own
                        : orFail(DeviceOpenKey.open(module, router, key.publicKey(), Optional.empty()))) {
            boolean isRight = switch (operation) {
                case SIGN ->
                    other.verify(
                                    mechanism,
                                    parameters,
                                    data,
                                    0,
                                    data.length,
                                    orFail(own.sign(mechanism, parameters, data, 0, data.length)))
                            .isDone();
                case DECRYPT -> {
                    byte[] encrypted = orFail(other.encrypt(mechanism, parameters, data, 0, data.length));
                    yield new BigInteger(1, data)
                            .equals(new BigInteger(
                                    1, orFail(own.decrypt(mechanism, parameters, encrypted, 0, encrypted.length))));
                }
                case UNWRAP -> {
                    KeyReference sent = create(
                            kind(KeyType.AES).put(EXTRACTABLE, true), it -> it.generateSecret(KeyType.AES, DATA_BYTES));
                    KeyRecipe back = new KeyRecipe.Unwrap(
                            key,
                            mechanism,
                            parameters,
                            Octets.wrap(orFail(other.wrap(mechanism, parameters, sent.material()))));
                    yield create(kind(KeyType.AES).put(VALUE_LEN, DATA_BYTES), it -> it.follow(back))
                            .key()
                            .bytes(UNIQUE_ID)
                            .equals(sent.key().bytes(UNIQUE_ID));
                }
                default ->
                    router.call(DeviceAttempt.of(
                            module,
                            router,
                            visit -> visit.identity().agreesFor(visit.use(key), mechanism, key.publicKey())));
            };
            require(isRight, Fault.DEVICE_ERROR, "the result is wrong");
        }
    }

    static MechanismParameters parameters(Mechanism mechanism, Hash hash) {
        MechanismParameters.Oaep oaep = new MechanismParameters.Oaep(hash, hash, Octets.EMPTY);
        return switch (mechanism.parameters()) {
            case IV_16 -> new MechanismParameters.Iv(KeyReference.random(16));
            case COUNTER -> new MechanismParameters.Counter(128, KeyReference.random(16));
            case GCM -> new MechanismParameters.Gcm(KeyReference.random(12), KeyReference.random(20), 128);
            case MAC_LENGTH -> new MechanismParameters.MacLength(12);
            case PSS -> new MechanismParameters.Pss(hash, hash, hash.bytes());
            case OAEP -> oaep;
            case RSA_AES -> new MechanismParameters.RsaAes(256, oaep);
            default -> MechanismParameters.None.NONE;
        };
    }

    private void tryOtherNodes(DeviceRouter all) {
        all.refresh();
        keys.values().stream()
                .findFirst()
                .ifPresent(key -> all.instances().stream()
                        .filter(it -> !it.node.isEmpty())
                        .forEach(instance -> note(
                                "the same key through node " + instance.node,
                                true,
                                () -> all.attempt(instance, DeviceAttempt.of(module, all, visit -> visit.store(key)))
                                        .map(_ -> "")
                                        .orElseThrow(() -> new Failure(
                                                Fault.DEVICE_ERROR,
                                                instance.outage.orElse(
                                                        all.setup.isReplicated()
                                                                ? "it cannot unwrap the key; compare the wrapping keys"
                                                                : "it reaches another device"))))));
        if (all.setup.isReplicated()) {
            note(
                    "wrapping key",
                    true,
                    () -> router.call((_, client) -> {
                        Attributes key = DeviceAttributes.read(
                                client, all.setup.sharedKey(), EXTRACTABLE, AttributeType.DECRYPT);
                        return key.flag(EXTRACTABLE) || key.flag(AttributeType.DECRYPT)
                                ? "it is extractable or may decrypt, so the device's PIN reveals every copied key"
                                : "";
                    }));
        }
    }

    private void cleanUp(DeviceRouter all) {
        if (all.setup.isReplicated()) {
            // A node that fails now keeps its copy until a survey finds it expired.
            keys.values().stream().findFirst().ifPresent(key -> new DeviceInventory(module, all).destroy(key.label()));
        }
        if (!labels.isEmpty()) {
            labels.removeIf(new DeviceInventory(module, router)::destroy);
            results.add(
                    new Result("destroy", labels.isEmpty() ? Verdict.WORKS : Verdict.FAILS, String.join(", ", labels)));
        }
    }
}
