package io.craton.hsm.kmip;

import io.craton.hsm.core.Printable;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.List;

/**
 * The name of a KMIP attribute. The custom attribute {@code x-ID} of 1.x is {@code ID} of the vendor {@code x} in 2.x.
 *
 * @param tag ATTRIBUTE for a custom attribute, and EXTENSION for a name that no attribute has
 * @param vendor empty unless the attribute is custom
 */
public record AttributeName(Tag tag, String vendor, String name) {
    public static AttributeName of(Tag tag) {
        return new AttributeName(tag, "", TagRegistry.words(tag));
    }

    /** The name of an attribute of the internal model. */
    public static AttributeName of(Ttlv attribute) {
        return attribute.is(Tag.ATTRIBUTE) ? custom(attribute) : of(attribute.tag());
    }

    /** Reads an AttributeName of 1.x or an AttributeReference of 2.x. */
    public static AttributeName read(Ttlv reference) {
        if (reference.type() == ItemType.ENUMERATION) {
            return of(TagRegistry.tag(reference.enumeration()));
        }
        if (reference.type() == ItemType.STRUCTURE) {
            return custom(reference);
        }
        String text = reference.text();
        if (text.startsWith("x-") || text.startsWith("y-")) {
            return new AttributeName(Tag.ATTRIBUTE, text.substring(0, 1), text.substring(2));
        }
        return TagRegistry.tag(text)
                .filter(it -> it != Tag.ATTRIBUTE)
                .map(AttributeName::of)
                .orElseGet(() -> new AttributeName(Tag.EXTENSION, "", text));
    }

    /** The names and references among the items of a structure. */
    public static List<AttributeName> readAll(Ttlv parent) {
        return parent.items().stream()
                .filter(it -> it.is(Tag.ATTRIBUTE_NAME) || it.is(Tag.ATTRIBUTE_REFERENCE))
                .map(AttributeName::read)
                .toList();
    }

    private static AttributeName custom(Ttlv item) {
        return new AttributeName(
                Tag.ATTRIBUTE,
                item.get(Tag.VENDOR_IDENTIFICATION).text(),
                item.get(Tag.ATTRIBUTE_NAME).text());
    }

    public boolean isCustom() {
        return tag == Tag.ATTRIBUTE;
    }

    public boolean names(Ttlv attribute) {
        return attribute.is(tag) && equals(of(attribute));
    }

    /** The attribute of the internal model that has this name and the value of the item. */
    public Ttlv with(Ttlv value) {
        return isCustom()
                ? tag.of(
                        Tag.VENDOR_IDENTIFICATION.of(vendor),
                        Tag.ATTRIBUTE_NAME.of(name),
                        value.under(Tag.ATTRIBUTE_VALUE))
                : value.under(tag);
    }

    /** An AttributeName in 1.x, and an AttributeReference in 2.x. */
    public Ttlv write(ProtocolVersion version) {
        if (!version.is2()) {
            return Tag.ATTRIBUTE_NAME.of(text());
        }
        return isCustom()
                ? Tag.ATTRIBUTE_REFERENCE.of(Tag.VENDOR_IDENTIFICATION.of(vendor), Tag.ATTRIBUTE_NAME.of(name))
                : Tag.ATTRIBUTE_REFERENCE.enumeration(tag.code());
    }

    private String text() {
        return isCustom() ? vendor + "-" + name : name;
    }

    /** For messages. */
    @Override
    public String toString() {
        return Printable.shortened(text());
    }
}
