package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.EXTRACTABLE;
import static io.craton.hsm.core.object.AttributeType.VALUE;
import static io.craton.hsm.core.object.AttributeType.VALUE_LEN;
import static io.craton.hsm.crypto.custody.DeviceFaults.require;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.ExternalKey;
import io.craton.hsm.crypto.engine.ExternalKey.Failure;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.cryptoki.DeviceKey;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Mechanism;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A key of a token with a device. It is in the device, or else it is a public key or a readable session key. */
final class DeviceOpenKey extends SoftwareKey {

    private static final int SEMIBLOCK_BYTES = 8;

    private static final Attributes TO_WRAP = Attributes.builder()
            .put(ObjectClass.SECRET_KEY)
            .put(KeyType.GENERIC_SECRET)
            .put(EXTRACTABLE, true)
            .build();

    private final CryptoModule module;
    private final DeviceRouter router;
    private final UsableKey key;
    private final Attributes attributes;
    private final Optional<KeyReference> reference;

    /** Only for a readable session key. */
    private final Optional<Secret> value;

    private DeviceOpenKey(
            CryptoModule module,
            DeviceRouter router,
            UsableKey key,
            Attributes attributes,
            Optional<KeyReference> reference,
            Optional<Secret> value) {
        super(module, key);
        this.value = value;
        this.module = module;
        this.router = router;
        this.key = key;
        this.attributes = attributes;
        this.reference = reference;
    }

    static Outcome<OpenKey> open(
            CryptoModule module, DeviceRouter router, Attributes key, Optional<KeyMaterial> material) {
        Optional<KeyReference> reference = material.flatMap(KeyReference::of);
        return reference
                .map(it -> attach(module, router, it))
                .orElseGet(() -> module.load(
                        key.objectClass().orElseThrow(),
                        key.keyType().orElseThrow(),
                        key,
                        material.map(KeyMaterial::content)))
                .flatMap(usable -> {
                    Outcome<OpenKey> opened = DeviceFaults.outcome(() -> new DeviceOpenKey(
                            module,
                            router,
                            usable,
                            key,
                            reference,
                            material.filter(_ -> reference.isEmpty())
                                    .map(it -> DeviceFaults.orFail(
                                            module.exportAttribute(usable.type(), it.content(), VALUE)))));
                    if (!opened.isDone()) {
                        usable.close();
                    }
                    return opened;
                });
    }

    static Outcome<UsableKey> attach(CryptoModule module, DeviceRouter router, KeyReference reference) {
        return module.attach(reference.type(), reference.bits(), new InDevice(module, router, reference));
    }

    @SuppressWarnings("serial") // keys are never serialised
    private static final class InDevice extends ExternalKey {
        private static final MechanismParameters PLAIN_ED448 = new MechanismParameters.Eddsa(false, Octets.EMPTY);

        private final CryptoModule module;
        private final DeviceRouter router;
        private final KeyReference reference;
        private final BigInteger modulus;

        InDevice(CryptoModule module, DeviceRouter router, KeyReference reference) {
            this.module = module;
            this.router = router;
            this.reference = reference;
            this.modulus =
                    reference.type() == KeyType.RSA ? KeyIdentity.modulus(reference.publicKey()) : BigInteger.ZERO;
        }

        @Override
        protected Mechanism primitive(Mechanism mechanism, Operation operation) {
            return router.mechanisms().primitive(mechanism, operation);
        }

        @Override
        protected byte[] run(Operation operation, Mechanism primitive, MechanismParameters parameters, byte[] input) {
            if (primitive == Mechanism.RSA_X_509 || primitive == Mechanism.RSA_PKCS_OAEP) {
                require(
                        new BigInteger(1, input).compareTo(modulus) < 0,
                        operation == Operation.SIGN ? Fault.DATA_INVALID : Fault.ENCRYPTED_DATA_INVALID,
                        "the input exceeds the modulus");
            }
            boolean isDefault = parameters.equals(PLAIN_ED448) && reference.bits() == ParameterSet.ED448.size();
            Pkcs11Mechanism mechanism =
                    DeviceMechanisms.encode(primitive, isDefault ? MechanismParameters.None.NONE : parameters);
            return router.call(DeviceAttempt.of(module, router, visit -> switch (operation) {
                case SIGN -> visit.client.sign(mechanism, visit.use(reference), input);
                case ENCRYPT -> visit.client.encrypt(mechanism, visit.use(reference), input);
                case DECRYPT -> decrypt(visit, mechanism, input);
                case DERIVE -> KeyIdentity.agree(visit.client, visit.use(reference), primitive, input);
                default -> throw new IllegalArgumentException(operation + " is not a single step");
            }));
        }

        private byte[] decrypt(DeviceAttempt visit, Pkcs11Mechanism mechanism, byte[] input) throws Pkcs11Exception {
            try {
                return visit.client.decrypt(mechanism, visit.use(reference), input);
            } catch (Pkcs11Exception e) {
                throw DeviceFaults.ofCiphertext(e, Fault.ENCRYPTED_DATA_INVALID);
            }
        }
    }

    /** If only one of the two keys is in the device, the other joins it there for this operation. */
    @Override
    public Outcome<byte[]> wrap(Mechanism mechanism, MechanismParameters parameters, KeyMaterial other) {
        KeyReference leaving = KeyReference.of(other).orElse(null);
        if (reference.isEmpty() && leaving == null) {
            return super.wrap(mechanism, parameters, other);
        }
        return admitted(Operation.WRAP, mechanism, parameters, () -> {
            require(
                    leaving == null || leaving.key().flag(EXTRACTABLE),
                    Fault.KEY_UNEXTRACTABLE,
                    "the key is not extractable");
            // Some devices pad instead of refusing. The length of a private key is not known.
            long bytes = leaving == null
                    ? other.content().length()
                    : leaving.key().number(VALUE_LEN).orElse(0L);
            require(
                    mechanism != Mechanism.AES_KEY_WRAP || (bytes > SEMIBLOCK_BYTES && bytes % SEMIBLOCK_BYTES == 0),
                    Fault.DATA_LEN_RANGE,
                    "the key needs padding");
            return router.call(DeviceAttempt.of(
                    module,
                    router,
                    visit -> visit.wrap(
                            mechanism,
                            parameters,
                            inDevice(visit),
                            leaving == null
                                    ? visit.create(
                                            visit.temporary(TO_WRAP), Attributes.NONE, Map.of(VALUE, other.content()))
                                    : visit.use(leaving))));
        });
    }

    private DeviceKey inDevice(DeviceAttempt visit) throws Pkcs11Exception {
        return reference.isPresent()
                ? visit.use(reference.get())
                : visit.create(
                        visit.temporary(attributes),
                        attributes,
                        type().isSecret() ? Map.of(VALUE, value.orElseThrow()) : Map.of());
    }

    @Override
    public Outcome<KeyMaterial> unwrap(Mechanism mechanism, MechanismParameters parameters, byte[] wrapped) {
        return reference.isEmpty()
                ? super.unwrap(mechanism, parameters, wrapped)
                : admitted(Operation.UNWRAP, mechanism, parameters, () -> {
                    int rest = wrapped.length - (type() == KeyType.RSA ? key.bytes() : 0);
                    boolean fits = switch (mechanism) {
                        case RSA_PKCS_OAEP -> rest == 0;
                        case AES_GCM -> rest > SEMIBLOCK_BYTES;
                        default -> rest > SEMIBLOCK_BYTES && rest % SEMIBLOCK_BYTES == 0;
                    };
                    require(
                            fits && rest <= DeviceEntry.MAX_DESCRIPTION_BYTES,
                            Fault.ENCRYPTED_DATA_LEN_RANGE,
                            "no wrapped key has this length");
                    return new KeyMaterial.Planned(new KeyRecipe.Unwrap(
                            reference.orElseThrow(), mechanism, parameters, Octets.copyOf(wrapped)));
                });
    }

    @Override
    public Outcome<KeyMaterial> derive(
            Mechanism mechanism, MechanismParameters parameters, List<KeyMaterial> others, int bytes) {
        return admitted(Operation.DERIVE, mechanism, parameters, () -> {
            // Only ECDH is offered. The point is checked here, because a device that does not check it reveals its key.
            MechanismParameters.Ecdh given = (MechanismParameters.Ecdh) parameters;
            byte[] peer = KeyIdentity.curve(reference.orElseThrow().publicKey())
                    .point(given.peer())
                    .orElseThrow(() -> new Failure(Fault.MECHANISM_PARAM_INVALID, "the point is not on the curve"));
            require(given.kdf() != null || bytes <= key.bytes(), Fault.KEY_SIZE_RANGE, "the shared secret is shorter");
            return new KeyMaterial.Planned(new KeyRecipe.Derive(
                    reference.orElseThrow(),
                    mechanism,
                    new MechanismParameters.Ecdh(given.kdf(), given.oneStep(), given.sharedData(), Octets.wrap(peer)),
                    bytes == 0 ? key.bytes() : bytes));
        });
    }

    private <T> Outcome<T> admitted(
            Operation operation, Mechanism mechanism, MechanismParameters parameters, Supplier<T> work) {
        return module.admit(key, mechanism, operation, parameters)
                .flatMap(_ -> DeviceFaults.outcome(() -> router.mechanisms().primitive(mechanism, operation)))
                .flatMap(_ -> DeviceFaults.outcome(work));
    }

    @Override
    public void close() {
        super.close();
        value.ifPresent(Secret::close);
    }
}
