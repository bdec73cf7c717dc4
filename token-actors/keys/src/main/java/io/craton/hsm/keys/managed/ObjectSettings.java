package io.craton.hsm.keys.managed;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.rules.ObjectRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The attributes and constraints to set on a new or existing {@link ManagedObject}. Not thread-safe. */
public final class ObjectSettings {
    private static final Map<Operation, AttributeType> USAGES = KeyPurpose.USAGES.stream()
            .collect(Collectors.toUnmodifiableMap(it -> Operation.valueOf(it.name()), it -> it));

    /** An empty list would allow every mechanism. */
    static final List<Mechanism> NO_USE = List.of(Mechanism.GENERIC_SECRET_KEY_GEN);

    private final ObjectClass objectClass;
    private final Attributes.Builder attributes = Attributes.builder();
    private final List<KeyEdit> edits = new ArrayList<>();
    private boolean isStoredOnly;

    public ObjectSettings(ObjectClass objectClass) {
        this.objectClass = objectClass;
    }

    static Optional<AttributeType> usage(Operation operation) {
        return Optional.ofNullable(USAGES.get(operation));
    }

    /** Permits exactly these operations, as far as objects of the class have them. */
    public void usages(Set<Operation> permitted) {
        Attributes kind = Attributes.builder()
                .put(objectClass)
                .put(objectClass == ObjectClass.SECRET_KEY ? KeyType.AES : KeyType.RSA)
                .build();
        Set<AttributeType> possible = ObjectRules.creatable(kind);
        USAGES.forEach((operation, usage) -> {
            if (possible.contains(usage)) {
                attributes.put(usage, permitted.contains(operation));
            }
        });
    }

    /**
     * For a value of a kind that the token does not know, such as a 3DES key. It gets no usage. A key also allows no mechanism
     * that takes a key, which stays so for ever and in all its versions.
     */
    public void storeOnly() {
        isStoredOnly = true;
        usages(Set.of());
        if (objectClass == ObjectClass.SECRET_KEY) {
            attributes.put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(NO_USE));
        }
    }

    boolean isStoredOnly() {
        return isStoredOnly;
    }

    /** @param millis {@link KeyDates#NEVER} to wait for an activation */
    public void start(long millis) {
        attributes.put(AttributeType.VENDOR_START_TIME, millis);
    }

    /** @param millis {@link KeyDates#NEVER} for no end */
    public void end(long millis) {
        attributes.put(AttributeType.VENDOR_END_TIME, millis);
    }

    /** @param every the interval of the key's rotation schedule; zero for none */
    public void schedule(Duration every) {
        edits.add(new KeyEdit.RotationPeriod(every));
    }

    /** Constrains the whole key or version, so both keys of a pair. */
    public void constrain(KeyEdit edit) {
        edits.add(edit);
    }

    List<KeyEdit> edits() {
        return List.copyOf(edits);
    }

    /** An existing object can only become sensitive. */
    public void sensitive(boolean isSensitive) {
        protect(AttributeType.SENSITIVE, isSensitive, isSensitive);
    }

    /** An existing object can only stop being extractable. */
    public void extractable(boolean isExtractable) {
        protect(AttributeType.EXTRACTABLE, isExtractable, !isExtractable);
    }

    private void protect(AttributeType flag, boolean value, boolean restricts) {
        if (objectClass.holdsKeyMaterial() || objectClass == ObjectClass.DATA) {
            attributes.put(flag, value);
        } else if (restricts) {
            throw Refusal.malformed(
                    "Public keys and certificates can always be read, so they cannot be sensitive or unextractable.");
        }
    }

    /** For a key. An existing one can only get stricter limits. */
    public void limits(KeyLimits limits) {
        if (!objectClass.isKey()) {
            throw Refusal.malformed("Only keys can have usage limits.");
        }
        attributes.putAll(limits.applyTo(Attributes.NONE));
    }

    /** @throws Refusal TOO_LARGE if it exceeds a limit */
    public void metadata(ObjectMetadata metadata) {
        if (!metadata.isWithinLimits()) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE,
                    "An object can have " + ObjectMetadata.MAX_BYTES + " bytes of attributes, of which "
                            + ObjectMetadata.MAX_TERMS + " can be names, groups or application data.");
        }
        attributes.put(AttributeType.VENDOR_METADATA, metadata.encoded());
    }

    ObjectClass objectClass() {
        return objectClass;
    }

    Attributes attributes() {
        return attributes.build();
    }
}
