package io.craton.hsm.actors.token;

import io.craton.hsm.actors.view.KeySummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.rotation.KeyParts;
import io.craton.hsm.core.rotation.KeyParts.Part;
import io.craton.hsm.core.rotation.KeyVersion;
import io.craton.hsm.core.rotation.RotationLedger;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyTotals;
import io.craton.hsm.core.usage.UseCount;
import java.math.BigInteger;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys of a token in one state, as far as the current logins make them readable. Owned by the token actor; not
 * thread-safe.
 */
record TokenKeys(ObjectVault vault, TokenState state, ClusterTime time) implements KeyParts.Search {
    /** A summary leaves out longer values, except for the beginning of the label. */
    private static final int MAX_VALUE_BYTES = 64;

    private static final int MAX_LABEL_BYTES = 256;

    /** Bounds the work for a summary if very many objects have the same ID or label. */
    private static final int MAX_NEAR = 64;

    RotationLedger ledger() {
        return state.lifecycles().rotations();
    }

    String token() {
        return state.identity().map(TokenState.Identity::label).orElse("");
    }

    Optional<Part> part(ObjectHandle handle) {
        return state.object(handle).flatMap(object -> vault.peek(object, state)).map(it -> new Part(handle, it));
    }

    @Override
    public Stream<Part> having(AttributeType type, Octets value) {
        return candidates(type, value)
                .flatMap(handle -> part(handle).stream())
                .filter(part -> part.bytes(type).equals(value));
    }

    private Stream<ObjectHandle> candidates(AttributeType type, Octets value) {
        return vault.candidates(Attributes.builder().put(type, value).build(), state).orElseThrow().stream();
    }

    private KeyParts.Search nearest() {
        return (type, value) -> candidates(type, value).limit(MAX_NEAR).flatMap(handle -> part(handle).stream());
    }

    /** A key that a backup or a copy has separated from its series keeps its number. */
    KeyVersion version(ObjectHandle key) {
        return ledger().of(key)
                .orElseGet(() -> KeyVersion.first(
                        key,
                        part(key)
                                .flatMap(it -> it.attributes().number(AttributeType.VENDOR_KEY_VERSION))
                                .orElse(1L)
                                .intValue()));
    }

    Optional<KeyVersion> inStage(KeyVersion member, KeyVersion.Stage stage) {
        return ledger().seriesOf(member).stream()
                .filter(it -> it.stage() == stage)
                .findFirst();
    }

    /** The attributes with the state and the limits that the token keeps beside them. */
    Attributes effective(ObjectHandle key, Attributes stored) {
        return state.lifecycles()
                .states()
                .overlayWithOriginals(key, state.lifecycles().limits().shown(key, stored));
    }

    KeyState stateOf(ObjectHandle key) {
        return validity(key).stateAt(time.millis());
    }

    private KeyValidity validity(ObjectHandle key) {
        return KeyValidity.of(effective(key, part(key).map(Part::attributes).orElse(Attributes.NONE)));
    }

    /** Whether the inventory lists the object. A public key is listed only if no private key represents it. */
    boolean isListed(StoredObject object) {
        return part(object.handle())
                .map(part -> part.attributes()
                                .objectClass()
                                .filter(ObjectClass::isKey)
                                .isPresent()
                        && !(part.is(ObjectClass.PUBLIC_KEY)
                                && nearest().near(part).anyMatch(part::belongsTo)))
                .orElseGet(() -> object.material().isPresent());
    }

    KeySummary summary(ObjectHandle key) {
        Optional<KeyParts> parts = part(key).map(it -> KeyParts.of(it, nearest()));
        Optional<UseCount> used = parts.map(it -> it.keys().map(Part::handle))
                .orElseGet(() -> Stream.of(key))
                .flatMap(handle -> state.usage().of(handle).totals().used().stream())
                .reduce(UseCount::plus);
        return new KeySummary(
                key,
                parts.map(it -> shortened(it.key())).orElse(Attributes.NONE),
                stateOf(key),
                Optional.of(validity(key).endMillis()).filter(end -> end != Long.MAX_VALUE && end > time.millis()),
                new KeyTotals(state.usage().of(key).totals().created(), used),
                ledger().of(key),
                parts.flatMap(it -> it.first(ObjectClass.PUBLIC_KEY)).isPresent(),
                parts.filter(KeyParts::hasCertificate).isPresent());
    }

    private static Attributes shortened(Part key) {
        Attributes.Builder shown = Attributes.builder();
        key.attributes().forEach((type, value) -> {
            boolean isShort = value instanceof AttributeValue.Bytes(Octets bytes)
                    ? bytes.length() <= MAX_VALUE_BYTES
                    : type.kind() != AttributeType.Kind.TEMPLATE && type.kind() != AttributeType.Kind.MECHANISMS;
            if (isShort) {
                shown.put(type, value);
            }
        });
        key.attributes()
                .bytes(AttributeType.MODULUS)
                .ifPresent(modulus ->
                        shown.put(AttributeType.MODULUS_BITS, new BigInteger(1, modulus.toByteArray()).bitLength()));
        Octets label = key.label();
        return shown.put(
                        AttributeType.LABEL,
                        Octets.copyOf(label.toByteArray(), 0, Math.min(label.length(), MAX_LABEL_BYTES)))
                .build();
    }
}
