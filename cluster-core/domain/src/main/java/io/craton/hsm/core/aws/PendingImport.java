package io.craton.hsm.core.aws;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import java.util.Set;

/** Keys that are announced first, and get their value later. */
public final class PendingImport {
    private PendingImport() {}

    /** What is known of such a key before its value. */
    public static Attributes attributes(KeySpec spec, Set<KeyPurpose> purposes) {
        Attributes.Builder key = Attributes.builder()
                .putAll(spec.parameters())
                .put(classOf(spec))
                .put(spec.type())
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, false);
        purposes.forEach(it -> it.put(key, classOf(spec), true));
        return key.build();
    }

    public static ObjectClass classOf(KeySpec spec) {
        return spec.type().isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY;
    }

    /** A key with these {@link #attributes}, and with the names, the owner and the texts of a data object. */
    public static Attributes announced(Attributes data, Attributes key) {
        return data.toBuilder()
                .remove(AttributeType.APPLICATION)
                .remove(AttributeType.OBJECT_ID)
                .remove(AttributeType.VALUE)
                .putAll(key)
                .build();
    }

    /** Whether the key waits for its value, or has got it in this way. */
    public static boolean isOriginOf(Key key) {
        boolean isRotated = key.versions().getLast().number() > 1;
        return !key.current().hasValue()
                || (!key.main().isGenerated()
                        && hasHadValue(key)
                        && !(isRotated
                                && StableIdentity.hasFixedValue(key.main().attributes())));
    }

    /** Whether a value was imported for the key, so that it accepts no other. */
    public static boolean hasHadValue(Key key) {
        return key.main().attributes().has(AttributeType.VENDOR_IMPORT_CHECK);
    }
}
