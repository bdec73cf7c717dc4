package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.object.rules.KeyPace;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.object.rules.ReadStatus;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.custody.OpenKey;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An object cached on this node: its attributes, its sealed key material and, after first use, the loaded key. After
 * {@link #close}, results computed with it must not be returned. Thread-safe.
 */
public final class EdgeObject implements AutoCloseable {
    private final Octets uid;
    private final Attributes attributes;
    private volatile Optional<SealedMaterial> sealedMaterial;
    private final Sealer sealer;
    private final byte[] context;
    private final boolean needsPinPerUse;
    private final boolean isDeletionProtected;
    private final Pace pace;
    private final KeyValidity validity;
    private final Optional<ObjectHandle> source;
    private final Optional<ObjectHandle> limitHolder;
    private final boolean isCopy;
    private final List<ObjectHandle> holders;
    private final boolean isAlwaysActive;
    private final KeyLimits limits;
    private final Footprint footprint;
    private final AtomicReference<@Nullable OpenKey> unclosed = new AtomicReference<>();
    private @Nullable Outcome<OpenKey> loaded;
    private volatile @Nullable EncryptionAllowance allowance;
    private volatile @Nullable Octets fingerprint;
    private volatile @Nullable ObjectName name;
    private volatile boolean live = true;

    public EdgeObject(
            SlotId slot, Octets uid, Attributes attributes, Optional<SealedMaterial> sealedMaterial, Sealer sealer) {
        this(
                slot,
                uid,
                attributes,
                VersionConstraints.NONE,
                false,
                Optional.empty(),
                List.of(),
                sealedMaterial,
                sealer);
    }

    public EdgeObject(
            SlotId slot,
            Octets uid,
            Attributes attributes,
            VersionConstraints constraints,
            boolean isDeletionProtected,
            Optional<ObjectHandle> limitHolder,
            List<ObjectHandle> holders,
            Optional<SealedMaterial> sealedMaterial,
            Sealer sealer) {
        this.isDeletionProtected = isDeletionProtected;
        this.pace = KeyPace.ofUse(attributes);
        this.holders = holders;
        this.uid = uid;
        this.attributes = attributes;
        this.sealedMaterial = sealedMaterial;
        this.sealer = sealer;
        this.context = SealContext.of(slot, uid, true);
        this.needsPinPerUse = attributes.flag(AttributeType.ALWAYS_AUTHENTICATE);
        this.validity = KeyValidity.of(attributes).with(constraints);
        this.isCopy = KeyCopies.source(attributes).isPresent();
        this.source = KeyCopies.source(attributes).filter(_ -> !attributes.flag(AttributeType.TOKEN));
        this.limitHolder = limitHolder.filter(_ -> KeyLimits.areOn(attributes));
        this.isAlwaysActive = validity.equals(KeyValidity.UNRESTRICTED) && source.isEmpty();
        this.limits = KeyLimits.of(attributes);
        this.footprint = Footprint.of(attributes, sealedMaterial);
    }

    Octets uid() {
        return uid;
    }

    /** The keys whose grants also cover this public key or certificate. */
    List<ObjectHandle> holders() {
        return holders;
    }

    public Attributes attributes() {
        return attributes;
    }

    Footprint footprint() {
        return footprint;
    }

    public ObjectName name() {
        ObjectName known = name;
        if (known == null) {
            known = ObjectName.of(attributes);
            name = known;
        }
        return known;
    }

    /** The dates, the recorded state and the constraints, without those of a {@link #source}. */
    KeyValidity validity() {
        return validity;
    }

    /** The token key that this session object is a copy of. */
    Optional<ObjectHandle> source() {
        return source;
    }

    boolean isCopy() {
        return isCopy;
    }

    /** The object under whose limits this one counts, given its own handle. */
    public ObjectHandle countedAs(ObjectHandle own) {
        return limitHolder.orElse(own);
    }

    /** Whether the object has no dates, no recorded state, no constraints and no source. */
    boolean isAlwaysActive() {
        return isAlwaysActive;
    }

    /** Whether a constraint forbids destroying the object, whatever its CKA_DESTROYABLE is. */
    public boolean isDeletionProtected() {
        return isDeletionProtected;
    }

    /** How long a use of this key takes. */
    public Pace pace(Mechanism mechanism, Operation operation) {
        return pace == Pace.SLOW ? pace : mechanism.pace(operation);
    }

    public KeyLimits limits() {
        return limits;
    }

    /** Whether this is a secret or private key. */
    public boolean holdsKeyMaterial() {
        return attributes.objectClass().filter(ObjectClass::holdsKeyMaterial).isPresent();
    }

    /** Whether each use needs an approval. The constraint of a key does not bind its public half. */
    public boolean needsApproval() {
        return needsApproval(validity);
    }

    /** @param known includes the state of the source */
    boolean needsApproval(KeyValidity known) {
        return known.constraints().needsApproval() && holdsKeyMaterial();
    }

    public boolean isPrivate() {
        return attributes.flag(AttributeType.PRIVATE);
    }

    /** Whether the key needs the user PIN for every use (CKA_ALWAYS_AUTHENTICATE); see {@code KeyLoans}. */
    public boolean needsPinPerUse() {
        return needsPinPerUse;
    }

    /**
     * Whether this is a private object, a private key or a secret key. A node without a majority neither uses nor shows
     * these.
     */
    public boolean needsMajority() {
        return isPrivate()
                || attributes.objectClass().map(ObjectClass::holdsKeyMaterial).orElse(true);
    }

    public boolean isLive() {
        return live;
    }

    /** Whether this object is live and equals the leader's version. The key material of a uid never changes. */
    boolean isAs(Octets otherUid, Attributes otherAttributes) {
        return live && uid.equals(otherUid) && attributes.equals(otherAttributes);
    }

    /** A copy of the key material, which the caller closes. Empty if the object has none. */
    public Optional<KeyMaterial> material() {
        return sealedMaterial.map(blob -> KeyMaterial.unseal(blob, sealer, context)
                .orElseThrow(() -> new IllegalStateException("key material fails authentication")));
    }

    /** Present for a key in a device. */
    public Optional<DeviceEntry> deviceEntry() {
        return sealedMaterial.flatMap(SealedMaterial::entry);
    }

    /** Reseals the key material under the active cluster key if a former key sealed it. The object stays usable. */
    void reseal() {
        Optional<SealedMaterial> former = sealedMaterial.filter(blob -> KeyMaterial.needsResealing(blob, sealer));
        if (former.isPresent()) {
            sealedMaterial = Optional.of(KeyMaterial.reseal(former.get(), sealer, sealer, context)
                    .orElseThrow(() -> new IllegalStateException("key material fails authentication")));
        }
    }

    /**
     * This node's remaining AES-GCM encryptions for a secret key.
     *
     * @param byFingerprint looks up the allowance on first use
     */
    public EncryptionAllowance allowance(KeyCustodian custodian, Function<Octets, EncryptionAllowance> byFingerprint) {
        EncryptionAllowance known = allowance;
        if (known == null) {
            known = byFingerprint.apply(fingerprint(custodian));
            allowance = known;
        }
        return known;
    }

    public boolean hasAllowance() {
        return allowance != null;
    }

    /** The fingerprint of a secret key's value. */
    public Octets fingerprint(KeyCustodian custodian) {
        Octets known = fingerprint;
        if (known == null) {
            try (KeyMaterial value = material().orElseThrow()) {
                known = custodian.fingerprint(value);
            }
            fingerprint = known;
        }
        return known;
    }

    /** The key, opened on first use. */
    public synchronized Outcome<OpenKey> key(KeyCustodian custodian) {
        if (loaded == null) {
            loaded = load(custodian);
            if (loaded instanceof Outcome.Done<OpenKey>(OpenKey key)) {
                unclosed.set(key);
            }
            if (!live) {
                close();
            }
        }
        return loaded;
    }

    /** Works with a subkey and its parameters. It is not cached, so that callers cannot fill the memory with contexts. */
    public <T> Outcome<T> withSubkey(
            KeyCustodian custodian,
            Operation operation,
            MechanismParameters.Subkey which,
            BiFunction<OpenKey, MechanismParameters, Outcome<T>> work) {
        try (KeyMaterial value = material().orElseThrow()) {
            return custodian.openSubkey(attributes, value, operation, which).flatMap(subkey -> {
                try (subkey) {
                    return work.apply(subkey, which.inner());
                }
            });
        }
    }

    private Outcome<OpenKey> load(KeyCustodian custodian) {
        if (attributes.objectClass().filter(ObjectClass::isKey).isEmpty()
                || attributes.keyType().isEmpty()) {
            return Outcome.refused(Fault.KEY_HANDLE_INVALID);
        }
        Optional<KeyMaterial> material = material();
        try {
            return custodian.open(attributes, material);
        } finally {
            material.ifPresent(KeyMaterial::close);
        }
    }

    /**
     * Drops the key. Running operations either fail or produce a result that their caller discards. Does not wait for a
     * thread that is opening the key; that thread closes it.
     */
    @Override
    public void close() {
        live = false;
        Optional.ofNullable(unclosed.getAndSet(null)).ifPresent(OpenKey::close);
    }

    /** Whether applications can read the value of this secret key. */
    public boolean isReadable() {
        return ObjectRules.reading(attributes(), AttributeType.VALUE) == ReadStatus.MATERIAL;
    }
}
