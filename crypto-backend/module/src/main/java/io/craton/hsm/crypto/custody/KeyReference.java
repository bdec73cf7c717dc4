package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.VALUE_LEN;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.cryptoki.DeviceKey;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A decoded {@link DeviceEntry}.
 *
 * @param key the class, type, label, ID and protection of the object in the device, and what {@link KeyIdentity} knows
 *     about it. For replicated devices, CIPHERTEXT is the key under their wrapping key
 */
record KeyReference(String label, Attributes key) {

    private static final String KEY_PREFIX = "craton-k-";
    private static final String TEMPORARY_PREFIX = "craton-t-";
    private static final Pattern OWN_LABEL = Pattern.compile("craton-[kt]-[0-9a-f]{22}");

    /** Far longer than any request or check, and than the clocks of two nodes differ. */
    private static final long TEMPORARY_SECONDS = 3600;

    static KeyReference of(DeviceEntry entry) {
        return new KeyReference(
                entry.label(), AttributesCodec.decode(entry.description().toByteArray()));
    }

    static Optional<KeyReference> of(KeyMaterial material) {
        return material.entry().map(KeyReference::of);
    }

    KeyMaterial material() {
        return new KeyMaterial.Referenced(new DeviceEntry(label, Octets.wrap(AttributesCodec.encode(key))));
    }

    DeviceKey name() {
        return DeviceAttributes.name(key);
    }

    KeyType type() {
        return key.keyType().orElseThrow();
    }

    Attributes publicKey() {
        return KeyIdentity.parse(key).orElseThrow();
    }

    int bits() {
        return switch (type().form()) {
            case RSA -> KeyIdentity.modulus(publicKey()).bitLength();
            case EC -> KeyIdentity.curve(publicKey()).order().bitLength();
            case SECRET -> Byte.SIZE * key.number(VALUE_LEN).orElseThrow().intValue();
            case OCTETS, STATEFUL ->
                publicKey().parameterSet(type()).orElseThrow().size();
        };
    }

    static String newLabel() {
        return KEY_PREFIX + random(11).toHex();
    }

    /** For an object that no ledger records. The label has the time, so that what a crash leaves can be removed. */
    static String temporaryLabel() {
        return TEMPORARY_PREFIX
                + "%08x".formatted(TimeOfDay.CLOCK.instant().getEpochSecond())
                + random(7).toHex();
    }

    static boolean isOwn(String label) {
        return OWN_LABEL.matcher(label).matches();
    }

    static boolean isPermanent(String label) {
        return isOwn(label) && label.startsWith(KEY_PREFIX);
    }

    static boolean isExpired(String label) {
        int start = TEMPORARY_PREFIX.length();
        return isOwn(label)
                && !isPermanent(label)
                && TimeOfDay.CLOCK.instant().getEpochSecond() - Long.parseLong(label, start, start + 8, 16)
                        > TEMPORARY_SECONDS;
    }

    static Octets random(int length) {
        byte[] bytes = new byte[length];
        ModuleRandom.fill(bytes);
        return Octets.wrap(bytes);
    }
}
