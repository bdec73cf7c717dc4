package io.craton.hsm.kmip;

import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Reads and writes attributes in KMIP 1.x and 2.x. The internal model is that of 2.x: a list of items under their own
 * tags, with custom ones as Attribute{VendorIdentification, AttributeName, AttributeValue}. In 1.x each is an
 * Attribute{AttributeName, AttributeIndex, AttributeValue}. Readers take either encoding in any version.
 */
public final class KmipAttributes {
    private static final Map<Tag, Tag> TEMPLATES = Map.of(
            Tag.ATTRIBUTES,
            Tag.TEMPLATE_ATTRIBUTE,
            Tag.COMMON_ATTRIBUTES,
            Tag.COMMON_TEMPLATE_ATTRIBUTE,
            Tag.PRIVATE_KEY_ATTRIBUTES,
            Tag.PRIVATE_KEY_TEMPLATE_ATTRIBUTE,
            Tag.PUBLIC_KEY_ATTRIBUTES,
            Tag.PUBLIC_KEY_TEMPLATE_ATTRIBUTE);

    private KmipAttributes() {}

    /** The attributes in the Attributes, TemplateAttribute and Attribute items of a structure. */
    public static List<Ttlv> read(Ttlv parent) {
        return read(parent, Tag.ATTRIBUTES);
    }

    /** @param group the tag of 2.x, such as COMMON_ATTRIBUTES */
    public static List<Ttlv> read(Ttlv parent, Tag group) {
        List<Ttlv> attributes = new ArrayList<>();
        for (Ttlv item : parent.items()) {
            if (item.tag() == TEMPLATES.get(group) || item.is(group)) {
                item.items().forEach(it -> attributes.add(readOne(it)));
            } else if (item.is(Tag.ATTRIBUTE) && group == Tag.ATTRIBUTES) {
                attributes.add(readOne(item));
            }
        }
        return attributes;
    }

    /** Whether the item is a group of attributes of 1.x, which can also name templates. */
    public static boolean isTemplateAttribute(Ttlv item) {
        return TEMPLATES.containsValue(item.tag());
    }

    /** Reads an attribute, or the one in a NewAttribute or CurrentAttribute, and checks the type of its value. */
    public static Ttlv readOne(Ttlv item) {
        if ((item.is(Tag.NEW_ATTRIBUTE) || item.is(Tag.CURRENT_ATTRIBUTE))
                && item.items().size() == 1) {
            return readOne(item.items().getFirst());
        }
        AttributeName name = item.is(Tag.ATTRIBUTE) && !item.has(Tag.VENDOR_IDENTIFICATION)
                ? AttributeName.read(item.get(Tag.ATTRIBUTE_NAME))
                : AttributeName.of(item);
        Ttlv attribute = name.with(value(item));
        attribute.checkType(TagRegistry.attributeType(name.tag())
                .orElseThrow(() -> ResultReason.INVALID_ATTRIBUTE.because(name + " is not an attribute.")));
        return attribute;
    }

    /** The AttributeIndex in a structure of 1.x, or 0. */
    public static int index(Ttlv parent) {
        return parent.find(Tag.ATTRIBUTE_INDEX).map(Ttlv::integer).orElse(0);
    }

    /** One Attributes in 2.x. In 1.x one Attribute for each, with the instances of a name numbered in their order. */
    public static List<Ttlv> write(ProtocolVersion version, List<Ttlv> attributes) {
        return write(version, attributes, (_, position) -> position);
    }

    /** @param index of the instance at a position */
    public static List<Ttlv> write(
            ProtocolVersion version, List<Ttlv> attributes, BiFunction<AttributeName, Integer, Integer> index) {
        if (version.is2()) {
            return List.of(Tag.ATTRIBUTES.of(attributes));
        }
        Map<AttributeName, Integer> counts = new HashMap<>();
        List<Ttlv> items = new ArrayList<>();
        for (Ttlv attribute : attributes) {
            AttributeName name = AttributeName.of(attribute);
            items.add(named(attribute, index.apply(name, counts.merge(name, 1, Integer::sum) - 1)));
        }
        return items;
    }

    /** The Attribute of 1.x. */
    public static Ttlv named(Ttlv attribute, int index) {
        Ttlv name = AttributeName.of(attribute).write(ProtocolVersion.V1_0);
        Ttlv value = value(attribute).under(Tag.ATTRIBUTE_VALUE);
        return index == 0
                ? Tag.ATTRIBUTE.of(name, value)
                : Tag.ATTRIBUTE.of(name, Tag.ATTRIBUTE_INDEX.of(index), value);
    }

    private static Ttlv value(Ttlv attribute) {
        return attribute.is(Tag.ATTRIBUTE) ? attribute.get(Tag.ATTRIBUTE_VALUE) : attribute;
    }
}
