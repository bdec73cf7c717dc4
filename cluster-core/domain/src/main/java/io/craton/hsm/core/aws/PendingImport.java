package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Placeholder;
import io.craton.hsm.core.object.StableIdentity;
import java.util.Optional;
import java.util.Set;

/** The name, type and purposes of a key that waits for its value, as its {@link Placeholder#IMPORT} has them. */
public record PendingImport(String name, KeySpec spec, Set<KeyPurpose> purposes) {
    private static final String SUFFIX = Placeholder.IMPORT_SUFFIX;

    /** Empty for other objects, and if the placeholder was damaged through PKCS#11. */
    public static Optional<PendingImport> of(Key object) {
        try {
            return Placeholder.IMPORT
                    .subject(object.main().attributes())
                    .map(it -> it.split(" ", -1))
                    .filter(words -> words.length == 2 && object.name().endsWith(SUFFIX))
                    .map(words -> new PendingImport(
                            object.name().substring(0, object.name().length() - SUFFIX.length()),
                            KeySpec.named(words[0]),
                            KeyPurpose.parse(words[1])));
        } catch (Refusal _) {
            return Optional.empty();
        }
    }

    /** The attributes that make a data object the placeholder of such a key. */
    public static Attributes attributes(KeySpec spec, KeyPurpose purpose) {
        return Placeholder.IMPORT.attributes(spec.name() + " " + purpose.word());
    }

    /** Whether the key waits for its value, or has got it in this way. */
    public static boolean isOriginOf(Key key) {
        return of(key).isPresent()
                || (!key.main().isGenerated()
                        && hasHadValue(key)
                        && (!isRotated(key)
                                || !StableIdentity.hasFixedValue(key.main().attributes())));
    }

    /** Whether a value was imported for the key or its placeholder, so that it accepts no other. */
    public static boolean hasHadValue(Key key) {
        return key.main().attributes().has(AttributeType.VENDOR_IMPORT_CHECK);
    }

    static boolean isRotated(Key key) {
        return key.versions().getLast().number() > 1;
    }
}
