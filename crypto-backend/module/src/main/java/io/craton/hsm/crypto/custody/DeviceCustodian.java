package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.CHECK_VALUE;
import static io.craton.hsm.core.object.AttributeType.TOKEN;
import static io.craton.hsm.core.object.AttributeType.UNIQUE_ID;
import static io.craton.hsm.core.object.AttributeType.VALUE;
import static io.craton.hsm.crypto.custody.DeviceFaults.orFail;
import static io.craton.hsm.crypto.custody.DeviceFaults.require;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.mechanism.ServiceIndicator;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyPairAttributes;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.ExternalKey.Failure;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.seal.KeyFingerprint;
import io.craton.hsm.crypto.seal.Sealer;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.Pkcs11Template;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps keys in a hardware HSM or a TPM. Their material is a reference. Only public keys, and session keys whose value the
 * caller may read, are in the node. An outage, a missing key and a wrong key are all DEVICE_ERROR.
 *
 * <p>{@link #mechanisms}, {@link #serves}, {@link #open}, {@link #checkValue}, {@link #fingerprint} and {@link #status}
 * never wait for the device.
 */
public final class DeviceCustodian implements KeyCustodian {

    /**
     * @param others the labels of keys that a cluster has created, but that are not among the live ones
     * @param missing the labels of live keys that an instance lacks and could not be given
     * @param lost those of the missing keys that no other instance has shown
     * @param isComplete whether every instance has answered
     */
    public record Survey(Set<String> others, Set<String> missing, Set<String> lost, int refilled, boolean isComplete) {}

    /**
     * A private or secret key as the device describes it.
     *
     * @param obstacle why it cannot be adopted
     */
    public record FoundKey(Attributes attributes, Optional<String> obstacle) {
        public Octets label() {
            return attributes.bytes(AttributeType.LABEL).orElse(Octets.EMPTY);
        }

        public Octets id() {
            return attributes.bytes(AttributeType.ID).orElse(Octets.EMPTY);
        }
    }

    private final CryptoModule module;
    private final DeviceRouter router;
    private final SoftwareCustodian software;
    private final DeviceInventory inventory;

    /** Only in the custodian of a {@link Creation}. */
    private final @Nullable DeviceCreation creation;

    public DeviceCustodian(CryptoModule module, DeviceSetup setup) {
        this(module, new DeviceRouter(setup), null);
    }

    private DeviceCustodian(CryptoModule module, DeviceRouter router, @Nullable DeviceCreation creation) {
        this.module = module;
        this.router = router;
        this.software = new SoftwareCustodian(module);
        this.inventory = new DeviceInventory(module, router);
        this.creation = creation;
    }

    /** Runs work whose waits for devices end by a time of {@link System#nanoTime}. */
    public static <T> T until(long deadlineNanos, Supplier<T> work) {
        return ScopedValue.where(DeviceRouter.DEADLINE, deadlineNanos).call(work::get);
    }

    /** Examines every instance. Call it regularly: requests avoid an instance that has failed until this finds it well. */
    public void refresh() {
        router.refresh();
    }

    public DeviceStatus status() {
        return router.status();
    }

    /** Tries every mechanism with temporary keys, on this node's own device if it has one. Can take minutes. */
    public List<DeviceCheck.Result> check() {
        return DeviceCheck.run(module, router);
    }

    /** Destroys what was created under a label, but never an adopted original. True if no instance has it any more. */
    public boolean destroy(String label) {
        return inventory.destroy(label);
    }

    /** Compares the device with the keys that tokens refer to, and gives replicated devices the ones that they lack. */
    public Survey survey(Collection<DeviceEntry> live) {
        return inventory.survey(live);
    }

    public Outcome<List<FoundKey>> keys() {
        return DeviceFaults.outcome(() -> inventory.keys(Attributes.NONE));
    }

    /**
     * An empty label or ID matches any.
     *
     * @return KEY_HANDLE_INVALID if no key matches, and TEMPLATE_INCOMPLETE if several do
     */
    public Outcome<FoundKey> find(Octets label, Octets id) {
        Attributes match = DeviceAttributes.of(new Pkcs11Template()
                .bytes(Cryptoki.CKA_LABEL, label.toByteArray())
                .bytes(Cryptoki.CKA_ID, id.toByteArray()));
        return DeviceFaults.outcome(() -> inventory.keys(match))
                .flatMap(found -> found.size() == 1
                        ? Outcome.done(found.getFirst())
                        : Outcome.refused(found.isEmpty() ? Fault.KEY_HANDLE_INVALID : Fault.TEMPLATE_INCOMPLETE));
    }

    /**
     * Material with which {@link #accept} adopts a key. That returns ACTION_PROHIBITED if there is an obstacle, and
     * KEY_UNEXTRACTABLE if a replicated device lacks the key and cannot be given a copy.
     */
    public KeyMaterial adoption(FoundKey key) {
        return new KeyMaterial.Planned(new KeyRecipe.Adopt(key.attributes));
    }

    @Override
    public Optional<Creation> plan(Attributes key) {
        if (staysInNode(key)) {
            return Optional.empty();
        }
        String label = KeyReference.newLabel();
        return Optional.of(new Creation(
                label, new DeviceCustodian(module, router, new DeviceCreation(module, router, label, key))));
    }

    private static boolean staysInNode(Attributes key) {
        ObjectClass objectClass = key.objectClass().orElseThrow();
        return !objectClass.holdsKeyMaterial()
                || (objectClass == ObjectClass.SECRET_KEY && !key.flag(TOKEN) && DeviceAttributes.isReadable(key));
    }

    private Outcome<CheckedKey> create(Function<DeviceCreation, CheckedKey> work) {
        DeviceCreation planned = creation;
        return planned == null
                ? Outcome.refused(Fault.ACTION_PROHIBITED)
                : DeviceFaults.outcome(() -> work.apply(planned));
    }

    /** The last known ones while the device is down, and none until it has answered once. */
    @Override
    public List<ServedMechanism> mechanisms() {
        DeviceMechanisms known = router.knownMechanisms();
        return known.devices().isEmpty()
                ? List.of()
                : module.mechanisms().stream()
                        .flatMap(it -> known.narrowed(it).stream())
                        .toList();
    }

    @Override
    public boolean serves(Mechanism mechanism, Operation operation) {
        return module.serves(mechanism, operation) && router.knownMechanisms().offers(mechanism, operation);
    }

    @Override
    public boolean isInApprovedMode() {
        return module.isInApprovedMode();
    }

    /** The node cannot know whether a device is validated, or in its approved mode. */
    @Override
    public ServiceIndicator indicator(Mechanism mechanism, Operation operation, MechanismParameters parameters) {
        ServiceIndicator own = module.indicator(mechanism, operation, parameters);
        return own.isApproved() ? ServiceIndicator.OUTSIDE_MODULE : own;
    }

    @Override
    public Outcome<CheckedKey> generateKeyPair(Mechanism mechanism, KeyPairAttributes.Wanted wanted) {
        return create(it -> it.generatePair(mechanism, wanted));
    }

    /** Without a plan, the key is a readable session key. {@link #open} refuses to use it as a token key. */
    @Override
    public Outcome<KeyMaterial> generateSecretKey(KeyType type, int bytes) {
        return creation == null
                ? software.generateSecretKey(type, bytes)
                : create(it -> it.generateSecret(type, bytes))
                        .map(it -> it.material().orElseThrow());
    }

    @Override
    public Outcome<KeyMaterial> deriveFromPassword(
            Secret password, MechanismParameters.Password parameters, int bytes, BooleanSupplier keepRunning) {
        return Outcome.refused(Fault.MECHANISM_INVALID);
    }

    /** Without a plan, a key that belongs in the device is only validated, and the result has no material. */
    @Override
    public Outcome<CheckedKey> importKey(Attributes key, Map<AttributeType, Secret> components) {
        if (staysInNode(key)) {
            return software.importKey(key, components);
        }
        if (components.containsKey(AttributeType.VENDOR_HMAC_KEY)
                || router.knownMechanisms().uses(key.keyType().orElseThrow()).size() == 0) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        return software.importKey(key, components).flatMap(valid -> {
            try (valid) {
                return creation == null
                        ? Outcome.done(new CheckedKey(valid.facts(), Optional.empty()))
                        : create(it -> it.importKey(valid));
            }
        });
    }

    @Override
    public Outcome<CheckedKey> accept(Attributes key, KeyMaterial material) {
        return switch (material) {
            case KeyMaterial.Referenced _ -> Outcome.refused(Fault.ACTION_PROHIBITED);
            case KeyMaterial.InMemory _ ->
                staysInNode(key)
                        ? software.accept(key, material)
                        : create(it -> it.importKey(orFail(software.accept(key, material))));
            case KeyMaterial.Planned planned
            when staysInNode(key) ->
                DeviceFaults.outcome(() -> {
                    try (KeyMaterial value = new KeyMaterial.InMemory(reveal(key, planned.recipe))) {
                        return orFail(software.accept(key, value));
                    }
                });
            case KeyMaterial.Planned planned -> create(it -> it.follow(planned.recipe));
        };
    }

    private Secret reveal(Attributes key, KeyRecipe recipe) {
        return switch (recipe) {
            case KeyRecipe.Unwrap it ->
                router.call(DeviceAttempt.of(module, router, visit -> {
                    Attributes object = visit.temporary(key);
                    visit.unwrap(it, object);
                    return visit.read(DeviceAttributes.name(object), VALUE);
                }));
            case KeyRecipe.Derive it -> {
                try (UsableKey base = orFail(DeviceOpenKey.attach(module, router, it.base()))) {
                    yield orFail(module.derive(base, it.mechanism(), it.parameters(), it.bytes()));
                }
            }
            case KeyRecipe.Adopt _ ->
                throw new Failure(Fault.TEMPLATE_INCONSISTENT, "an adopted key is a token object");
        };
    }

    @Override
    public Outcome<OpenKey> open(Attributes key, Optional<KeyMaterial> material) {
        // A readable session key may have been made sensitive since, but a token key in software is never used.
        return material.filter(it -> it.entry().isEmpty()).isPresent()
                        && (key.flag(TOKEN) || !key.keyType().orElseThrow().isSecret())
                ? Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED)
                : DeviceOpenKey.open(module, router, key, material);
    }

    @Override
    public Outcome<OpenKey> openSubkey(
            Attributes key, KeyMaterial material, Operation operation, MechanismParameters.Subkey which) {
        return Outcome.refused(Fault.MECHANISM_INVALID);
    }

    @Override
    public Outcome<Octets> checkValue(KeyType type, KeyMaterial material) {
        return KeyReference.of(material)
                .map(it ->
                        it.key().bytes(CHECK_VALUE).map(Outcome::done).orElse(Outcome.refused(Fault.MECHANISM_INVALID)))
                .orElseGet(() -> software.checkValue(type, material));
    }

    /** A copy of the same value in software has another fingerprint. */
    @Override
    public Octets fingerprint(KeyMaterial material) {
        return KeyReference.of(material)
                .map(it -> it.key()
                        .bytes(UNIQUE_ID)
                        .orElseGet(() -> DeviceAttributes.text(
                                it.label().substring(it.label().length() - KeyFingerprint.BYTES))))
                .orElseGet(() -> software.fingerprint(material));
    }

    @Override
    public Outcome<Integer> digestKey(PartialOperation digest, KeyMaterial material) {
        return material.entry().isPresent()
                ? Outcome.refused(Fault.KEY_TYPE_INCONSISTENT)
                : software.digestKey(digest, material);
    }

    @Override
    public Outcome<Secret> read(KeyType type, KeyMaterial material, AttributeType which) {
        return KeyReference.of(material)
                .map(it -> DeviceFaults.outcome(() -> {
                    require(
                            DeviceAttributes.isReadable(it.key()),
                            Fault.ATTRIBUTE_SENSITIVE,
                            "the key is not readable");
                    return router.call(DeviceAttempt.of(module, router, visit -> visit.read(visit.use(it), which)));
                }))
                .orElseGet(() -> software.read(type, material, which));
    }

    @Override
    public Outcome<Secret> readHmacKey(Attributes key, KeyMaterial material) {
        return Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID);
    }

    /** A forged backup with references could name any key of the device. */
    @Override
    public SealedMaterial backUp(KeyMaterial material, Sealer file, byte[] context) {
        throw new UnsupportedOperationException("a token backup cannot hold the keys of a device");
    }

    @Override
    public Optional<KeyMaterial> restore(SealedMaterial saved, Sealer file, byte[] context) {
        return Optional.empty();
    }
}
