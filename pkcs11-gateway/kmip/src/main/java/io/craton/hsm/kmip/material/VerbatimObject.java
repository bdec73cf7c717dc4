package io.craton.hsm.kmip.material;

import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Objects for which the token has no class, such as templates, split keys and DSA keys. The whole structure is the value of
 * a data object, and Get returns it as it was registered.
 */
public final class VerbatimObject {
    /** The tag of their {@link ObjectValue#form}, which has the Object Type and the outline of the Key Block. */
    public static final Tag FORM = Tag.REQUEST_PAYLOAD;

    private VerbatimObject() {}

    /** The tag of the structure of such objects. */
    public static Tag tagOf(ObjectType type) {
        return type == ObjectType.OPAQUE_DATA ? Tag.OPAQUE_OBJECT : Tag.valueOf(type.name());
    }

    /** Copies the structure. */
    public static ObjectValue of(Ttlv object) {
        List<Ttlv> form = new ArrayList<>();
        Stream.of(ObjectType.values()).filter(it -> object.is(tagOf(it))).forEach(it -> form.add(it.item()));
        object.find(Tag.KEY_BLOCK).map(ObjectValue::outline).ifPresent(form::add);
        return new ObjectValue(ObjectClass.DATA, null, TtlvCodec.encode(object), FORM.of(form));
    }

    static Ttlv structure(ObjectValue stored, Optional<Ttlv> format) {
        if (format.isPresent() && !format.get().equals(stored.format())) {
            throw KeyFormat.unsupported(format.get());
        }
        try {
            return TtlvCodec.decode(stored.value()).under(tagOf(stored.form().get(ObjectType.class)));
        } catch (KmipError _) {
            // Its text could quote the value.
            throw ResultReason.GENERAL_FAILURE.because("Another interface has changed the value of the object.");
        }
    }

    /** What the Digest is computed of, as a copy. */
    static Ttlv material(ObjectValue stored) {
        Ttlv object = structure(stored, Optional.empty());
        return object.find(Tag.KEY_BLOCK)
                .flatMap(it -> it.find(Tag.KEY_VALUE))
                .map(it -> it.type() == ItemType.STRUCTURE ? it.get(Tag.KEY_MATERIAL) : it)
                .or(() -> object.find(Tag.CERTIFICATE_VALUE))
                .orElse(object);
    }
}
