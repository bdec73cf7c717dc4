package io.craton.hsm.kmip.server;

import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps from a client what its version does not know, because old clients fail on it. Every payload passes here. Unknown
 * fields, attributes and mask bits are left out, and so is an attribute or an entry of a list with an unknown value.
 */
record VersionFilter(ProtocolVersion version) {
    private static final Set<Tag> LISTED =
            EnumSet.of(Tag.ATTRIBUTE, Tag.ATTRIBUTE_NAME, Tag.ATTRIBUTE_REFERENCE, Tag.OPERATION);

    /** Fields that joined a structure later than their tag joined the standard. */
    private static final Map<List<Tag>, ProtocolVersion> LATER_FIELDS = Map.of(
            List.of(Tag.DIGEST, Tag.KEY_FORMAT_TYPE),
            ProtocolVersion.V1_1,
            List.of(Tag.CRYPTOGRAPHIC_PARAMETERS, Tag.CRYPTOGRAPHIC_ALGORITHM),
            ProtocolVersion.V1_2,
            List.of(Tag.CRYPTOGRAPHIC_PARAMETERS, Tag.DIGITAL_SIGNATURE_ALGORITHM),
            ProtocolVersion.V1_2);

    /** @throws KmipError if a value that cannot be left out is unknown, such as the algorithm of a key */
    Ttlv payload(Ttlv payload) {
        return known(payload)
                .orElseThrow(() -> ResultReason.FEATURE_NOT_SUPPORTED.because(
                        "The result cannot be expressed in KMIP " + version + ". Use a newer version."));
    }

    /** Every version knows that the values from 0x80000000 on belong to vendors. */
    boolean knowsValue(Ttlv enumeration) {
        int code = enumeration.enumeration();
        return code < 0
                || TagRegistry.values(enumeration.tag()).isEmpty()
                || TagRegistry.value(enumeration.tag(), code)
                        .filter(it -> it.isKnownTo(version))
                        .isPresent();
    }

    private Optional<Ttlv> known(Ttlv item) {
        try {
            return adapted(item);
        } catch (KmipError _) {
            // Clients can put anything into the structures that they store.
            return Optional.empty();
        }
    }

    private Optional<Ttlv> adapted(Ttlv item) {
        if (item.is(Tag.ATTRIBUTE)) {
            return attribute(item);
        }
        if (item.is(Tag.ATTRIBUTE_NAME) || item.is(Tag.ATTRIBUTE_REFERENCE)) {
            return Optional.of(item).filter(it -> knows(AttributeName.read(it), it));
        }
        if (item.type() == ItemType.STRUCTURE) {
            return structure(item);
        }
        if (item.type() == ItemType.ENUMERATION) {
            // Before 1.2, keys on elliptic curves were named after their use.
            return item.equals(CryptographicAlgorithm.EC.item()) && !knowsValue(item)
                    ? Optional.of(CryptographicAlgorithm.ECDSA.item())
                    : Optional.of(item).filter(this::knowsValue);
        }
        if (item.type() == ItemType.INTEGER && TagRegistry.isMask(item.tag())) {
            int bits = TagRegistry.values(item.tag()).stream()
                    .filter(it -> it.isKnownTo(version))
                    .mapToInt(TagRegistry.Value::code)
                    .sum();
            return Optional.of(item.tag().of(item.integer() & bits));
        }
        return Optional.of(item).filter(it -> version.is2() || it.type() != ItemType.DATE_TIME_EXTENDED);
    }

    private Optional<Ttlv> structure(Ttlv structure) {
        List<Ttlv> kept = new ArrayList<>();
        for (Ttlv item : structure.items()) {
            if (belongsIn(structure, item.tag())) {
                Optional<Ttlv> known = known(item);
                if (known.isEmpty() && !structure.is(Tag.ATTRIBUTES) && !LISTED.contains(item.tag())) {
                    return Optional.empty();
                }
                known.ifPresent(kept::add);
            }
        }
        return Optional.of(structure.withItems(kept));
    }

    private boolean belongsIn(Ttlv structure, Tag tag) {
        if (structure.is(Tag.ATTRIBUTES)) {
            return version.knowsAttribute(tag);
        }
        // Only the value of a custom attribute can have a client's own tags.
        return (version.knows(tag)
                        || (tag == Tag.EXTENSION && (structure.is(Tag.ATTRIBUTE_VALUE) || structure.is(tag))))
                && version.isAtLeast(LATER_FIELDS.getOrDefault(List.of(structure.tag(), tag), ProtocolVersion.V1_0));
    }

    private Optional<Ttlv> attribute(Ttlv attribute) {

        AttributeName name = AttributeName.read(version.is2() ? attribute : attribute.get(Tag.ATTRIBUTE_NAME));
        Ttlv value = attribute.get(Tag.ATTRIBUTE_VALUE);
        return Optional.of(name.isCustom() ? value : value.under(name.tag()))
                .filter(_ -> knows(name, attribute.get(Tag.ATTRIBUTE_NAME)))
                .flatMap(this::known)
                .map(name::with)
                .map(it -> version.is2() ? it : KmipAttributes.named(it, KmipAttributes.index(attribute)));
    }

    /** In 1.x, the attribute "Group" of a vendor "Object" must not pass for Object Group. */
    private boolean knows(AttributeName name, Ttlv written) {
        return version.knowsAttribute(name.tag())
                && (version.is2() || name.write(version).equals(written));
    }
}
