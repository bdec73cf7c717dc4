package io.craton.hsm.kmip.object;

import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.NameType;
import io.craton.hsm.kmip.ttlv.value.UsageLimitsUnit;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What clients may do with each attribute (KMIP 2.1, section 4). Only the server sets those that are not listed. */
public final class AttributeTable {
    /** A property of an attribute. */
    public enum Trait {
        /** Can be added and modified after the creation. */
        CHANGEABLE,
        DELETABLE,
        /** Can have several instances. */
        MULTIPLE,
        /** Passes to the next version of the key. */
        INHERITED
    }

    private static final Map<Tag, Set<Trait>> OF_CLIENTS = new EnumMap<>(Tag.class);

    /** The attributes that Locate finds without a scan, with the field that has their text. */
    private static final Map<Tag, Tag> INDEXED = Map.of(
            Tag.NAME, Tag.NAME_VALUE,
            Tag.ALTERNATIVE_NAME, Tag.ALTERNATIVE_NAME_VALUE,
            Tag.APPLICATION_SPECIFIC_INFORMATION, Tag.APPLICATION_DATA,
            Tag.OBJECT_GROUP, Tag.OBJECT_GROUP,
            Tag.UNIQUE_IDENTIFIER, Tag.UNIQUE_IDENTIFIER,
            RecordedAttributes.IMPORTED_ID, RecordedAttributes.IMPORTED_ID);

    private static final Set<Tag> DESCRIPTIVE = EnumSet.of(
            Tag.OBJECT_TYPE,
            Tag.OPAQUE_DATA_TYPE,
            Tag.DIGEST,
            Tag.DIGITAL_SIGNATURE_ALGORITHM,
            Tag.KEY_VALUE_PRESENT,
            Tag.INITIAL_DATE,
            Tag.LAST_CHANGE_DATE,
            Tag.LEASE_TIME,
            Tag.ALWAYS_SENSITIVE,
            Tag.NEVER_EXTRACTABLE);

    static {
        row(
                EnumSet.allOf(Trait.class),
                Tag.NAME,
                Tag.ALTERNATIVE_NAME,
                Tag.APPLICATION_SPECIFIC_INFORMATION,
                Tag.OBJECT_GROUP,
                Tag.CRYPTOGRAPHIC_PARAMETERS,
                Tag.ATTRIBUTE,
                Tag.NIST_KEY_TYPE);
        row(
                Set.of(Trait.CHANGEABLE, Trait.DELETABLE, Trait.INHERITED),
                Tag.CONTACT_INFORMATION,
                Tag.DESCRIPTION,
                Tag.COMMENT,
                Tag.OPERATION_POLICY_NAME,
                Tag.PKCS12_FRIENDLY_NAME,
                Tag.PROTECTION_LEVEL,
                Tag.PROTECTION_PERIOD,
                Tag.ROTATE_AUTOMATIC,
                Tag.ROTATE_INTERVAL,
                Tag.ROTATE_OFFSET,
                Tag.ROTATE_NAME);
        row(Set.of(Trait.CHANGEABLE, Trait.DELETABLE, Trait.MULTIPLE), Tag.LINK);
        row(
                Set.of(Trait.CHANGEABLE),
                Tag.ACTIVATION_DATE,
                Tag.DEACTIVATION_DATE,
                Tag.PROCESS_START_DATE,
                Tag.PROTECT_STOP_DATE,
                Tag.USAGE_LIMITS,
                Tag.SENSITIVE,
                Tag.EXTRACTABLE);
        row(
                Set.of(Trait.INHERITED),
                Tag.CRYPTOGRAPHIC_ALGORITHM,
                Tag.CRYPTOGRAPHIC_LENGTH,
                Tag.CRYPTOGRAPHIC_DOMAIN_PARAMETERS,
                Tag.CRYPTOGRAPHIC_USAGE_MASK,
                Tag.KEY_FORMAT_TYPE,
                Tag.QUANTUM_SAFE);
        row(Set.of(), Tag.FRESH, Tag.ORIGINAL_CREATION_DATE, Tag.RANDOM_NUMBER_GENERATOR);
    }

    private AttributeTable() {}

    private static void row(Set<Trait> traits, Tag... tags) {
        Stream.of(tags).forEach(it -> OF_CLIENTS.put(it, traits));
    }

    /** Whether a client can give it to a new object. */
    public static boolean isOfClients(Tag tag) {
        return OF_CLIENTS.containsKey(tag);
    }

    public static boolean is(Tag tag, Trait trait) {
        return OF_CLIENTS.getOrDefault(tag, Set.of()).contains(trait);
    }

    /** The attributes, followed by those of {@code defaults} that they do not override. */
    public static List<Ttlv> merged(List<Ttlv> attributes, List<Ttlv> defaults) {
        Set<Tag> overridden = attributes.stream()
                .map(Ttlv::tag)
                .filter(it -> !is(it, Trait.MULTIPLE))
                .collect(Collectors.toSet());
        return Stream.concat(attributes.stream(), defaults.stream().filter(it -> !overridden.contains(it.tag())))
                .toList();
    }

    /** Whether it only describes an object. A client may give it to a new one, and the server works it out anew. */
    static boolean isDescriptive(Tag tag) {
        return DESCRIPTIVE.contains(tag)
                || (TagRegistry.attributeType(tag).isPresent() && tag.name().contains("CERTIFICATE_"));
    }

    /** The text under which the token indexes an attribute, if it does. */
    public static Optional<String> term(Ttlv attribute) {
        return Optional.ofNullable(INDEXED.get(attribute.tag()))
                .flatMap(field -> attribute.is(field) ? Optional.of(attribute) : attribute.find(field))
                .map(Ttlv::text)
                .filter(it -> !it.isEmpty());
    }

    /** @throws KmipError unless a client may set this attribute, and it has the fields that the server reads */
    public static void check(Ttlv attribute) {
        AttributeName name = AttributeName.of(attribute);
        if (!isOfClients(attribute.tag()) || name.vendor().equals("y")) {
            throw ResultReason.ATTRIBUTE_READ_ONLY.because("A client cannot set " + name + ".");
        }
        boolean isValid = switch (attribute.tag()) {
            case NAME ->
                term(attribute).isPresent() && attribute.find(NameType.class).isPresent();
            case ALTERNATIVE_NAME, APPLICATION_SPECIFIC_INFORMATION ->
                term(attribute).isPresent();
            case LINK ->
                attribute.has(Tag.LINK_TYPE)
                        && !attribute.get(Tag.LINKED_OBJECT_IDENTIFIER).text().isEmpty();
            case USAGE_LIMITS ->
                attribute.get(Tag.USAGE_LIMITS_TOTAL).longInteger() >= 0
                        && attribute.find(UsageLimitsUnit.class).isPresent();
            case PROCESS_START_DATE, PROTECT_STOP_DATE, ORIGINAL_CREATION_DATE ->
                !attribute.time().isBefore(Instant.EPOCH);
            default -> true;
        };
        if (!isValid) {
            throw ResultReason.INVALID_ATTRIBUTE_VALUE.because(name + " lacks a field, or has an invalid value.");
        }
    }
}
