package io.craton.hsm.crypto.custody;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.mechanism.ServiceIndicator;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyPairAttributes;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.key.KeyImport;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.seal.KeyFingerprint;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Keeps keys in this node's {@link CryptoModule}. The material is the key itself: the raw bytes of a secret key, PKCS#8
 * for a private key, or the seeds of a stateful key. Has no state of its own.
 */
public final class SoftwareCustodian implements KeyCustodian {
    private final CryptoModule module;
    private final Subkeys subkeys;

    public SoftwareCustodian(CryptoModule module) {
        this.module = module;
        this.subkeys = new Subkeys(module);
    }

    @Override
    public List<ServedMechanism> mechanisms() {
        return module.mechanisms();
    }

    @Override
    public boolean serves(Mechanism mechanism, Operation operation) {
        return module.serves(mechanism, operation);
    }

    @Override
    public boolean isInApprovedMode() {
        return module.isInApprovedMode();
    }

    @Override
    public ServiceIndicator indicator(Mechanism mechanism, Operation operation, MechanismParameters parameters) {
        return module.indicator(mechanism, operation, parameters);
    }

    @Override
    public Outcome<CheckedKey> generateKeyPair(Mechanism mechanism, KeyPairAttributes.Wanted wanted) {
        return module.generateKeyPair(mechanism, parameters(wanted))
                .map(pair -> new CheckedKey(
                        pair.publicFacts(), Optional.of(new KeyMaterial.InMemory(pair.privateMaterial()))));
    }

    static KeyPairParameters parameters(KeyPairAttributes.Wanted wanted) {
        return switch (wanted) {
            case KeyPairAttributes.Wanted.Rsa(int bits, Octets exponent) -> new KeyPairParameters.Rsa(bits, exponent);
            case KeyPairAttributes.Wanted.Ec(Octets curve) -> new KeyPairParameters.Ec(curve);
            case KeyPairAttributes.Wanted.Stateful(StatefulScheme scheme) -> new KeyPairParameters.Stateful(scheme);
            case KeyPairAttributes.Wanted.Octet(ParameterSet set) -> new KeyPairParameters.Octet(set);
        };
    }

    @Override
    public Outcome<KeyMaterial> generateSecretKey(KeyType type, int bytes) {
        return module.generateSecretKey(type, bytes).map(KeyMaterial.InMemory::new);
    }

    @Override
    public Outcome<KeyMaterial> deriveFromPassword(
            Secret password, MechanismParameters.Password parameters, int bytes, BooleanSupplier keepRunning) {
        return module.derive(password, parameters, bytes, keepRunning).map(KeyMaterial.InMemory::new);
    }

    @Override
    public Outcome<CheckedKey> importKey(Attributes key, Map<AttributeType, Secret> components) {
        return module.importKey(key.objectClass().orElseThrow(), key.keyType().orElseThrow(), key, components)
                .map(SoftwareCustodian::checked)
                .flatMap(checked -> subkeys.withHmacKey(key, checked, components.get(AttributeType.VENDOR_HMAC_KEY)));
    }

    @Override
    public Outcome<CheckedKey> accept(Attributes key, KeyMaterial material) {
        return key.objectClass().orElseThrow() == ObjectClass.SECRET_KEY
                ? importKey(key, Map.of(AttributeType.VALUE, material.content()))
                : module.importPkcs8(key.keyType().orElseThrow(), material.content())
                        .map(SoftwareCustodian::checked);
    }

    private static CheckedKey checked(KeyImport imported) {
        return new CheckedKey(imported.facts(), imported.material().map(KeyMaterial.InMemory::new));
    }

    @Override
    public Outcome<OpenKey> open(Attributes key, Optional<KeyMaterial> material) {
        return module.load(
                        key.objectClass().orElseThrow(),
                        key.keyType().orElseThrow(),
                        key,
                        material.map(KeyMaterial::content))
                .map(loaded -> new SoftwareKey(module, loaded));
    }

    @Override
    public Outcome<OpenKey> openSubkey(
            Attributes key, KeyMaterial material, Operation operation, MechanismParameters.Subkey which) {
        return subkeys.open(key, material.content(), operation, which);
    }

    @Override
    public Outcome<Octets> checkValue(KeyType type, KeyMaterial material) {
        return module.checkValue(type, material.content());
    }

    @Override
    public Octets fingerprint(KeyMaterial material) {
        return KeyFingerprint.of(material.content());
    }

    @Override
    public Outcome<Integer> digestKey(PartialOperation digest, KeyMaterial material) {
        Secret value = material.content();
        return value.withBytes(bytes -> digest.update(bytes, 0, bytes.length)).map(_ -> value.length());
    }

    @Override
    public Outcome<Secret> read(KeyType type, KeyMaterial material, AttributeType which) {
        return module.exportAttribute(type, material.content(), which);
    }

    @Override
    public Outcome<Secret> readHmacKey(Attributes key, KeyMaterial material) {
        return isInApprovedMode()
                ? Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID)
                : subkeys.hmacKey(key, material.content());
    }

    @Override
    public SealedMaterial backUp(KeyMaterial material, Sealer file, byte[] context) {
        return material.seal(file, context);
    }

    @Override
    public Optional<KeyMaterial> restore(SealedMaterial saved, Sealer file, byte[] context) {
        return KeyMaterial.unseal(saved, file, context).filter(it -> it.entry().isEmpty());
    }
}
