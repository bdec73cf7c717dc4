package io.craton.hsm.kmip.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ObjectSettings;
import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.NameType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects the KMIP attributes to store for a new or changed object. Those that the token enforces become its own
 * attributes, and the others go into the object's metadata as TTLV. Items whose tags are no attributes are internal
 * notes of the server, which clients can neither send nor see. Not thread-safe.
 */
public final class RecordedAttributes {
    /** The note with the identifier that Import has chosen. */
    public static final Tag IMPORTED_ID = Tag.REPLACED_UNIQUE_IDENTIFIER;

    /** The note with the units of the Usage Limits that were used before an Import. The token's limit is the rest. */
    public static final Tag USED_ELSEWHERE = Tag.USAGE_LIMITS_COUNT;

    /** The note with the way in which a registered object was wrapped. */
    public static final Tag WRAPPING = Tag.KEY_WRAPPING_SPECIFICATION;

    /** KMIP has no attribute for this, so Export adds one of the server's own. */
    public static final Ttlv DELETION_PROTECTED =
            new AttributeName(Tag.ATTRIBUTE, "y", "DeletionProtected").with(Tag.ATTRIBUTE_VALUE.of(true));

    /** The note that stands for it in an Import. Only the token stores it. */
    public static final Ttlv PROTECTION = Tag.DESTROY_ACTION.of(false);

    private final ObjectClass objectClass;
    private final KeyLimits limits;
    private final ObjectSettings settings;
    private final List<Ttlv> items;
    private final Duration periodBefore;

    /** For a new object. */
    RecordedAttributes(ObjectClass objectClass) {
        this(objectClass, KeyLimits.NONE, List.of());
    }

    RecordedAttributes(ManagedObject object, List<Ttlv> before) {
        this(object.objectClass(), object.limits(), withSchedule(object, before));
    }

    private RecordedAttributes(ObjectClass objectClass, KeyLimits limits, List<Ttlv> before) {
        this.objectClass = objectClass;
        this.limits = limits;
        this.settings = new ObjectSettings(objectClass);
        this.items = new ArrayList<>(before);
        this.periodBefore = periodOf(before);
    }

    /** The token's schedule overrides what a client has asked for, because other interfaces can change it. */
    static List<Ttlv> withSchedule(ManagedObject object, List<Ttlv> recorded) {
        Stream<Ttlv> actual = object.period()
                .map(it -> Stream.of(Tag.ROTATE_AUTOMATIC.of(true), Tag.ROTATE_INTERVAL.of(it)))
                .orElseGet(
                        () -> periodOf(recorded).isZero() ? Stream.empty() : Stream.of(Tag.ROTATE_AUTOMATIC.of(false)));
        return AttributeTable.merged(actual.toList(), recorded);
    }

    /** Zero unless the attributes ask for a schedule. */
    private static Duration periodOf(List<Ttlv> attributes) {
        Ttlv all = Tag.ATTRIBUTES.of(attributes);
        return all.find(Tag.ROTATE_INTERVAL)
                .filter(_ -> all.flag(Tag.ROTATE_AUTOMATIC))
                .map(Ttlv::interval)
                .orElse(Duration.ZERO);
    }

    static long usedElsewhere(List<Ttlv> recorded) {
        Ttlv all = Tag.ATTRIBUTES.of(recorded);
        return Math.max(0, all.find(USED_ELSEWHERE).map(Ttlv::longInteger).orElse(0L));
    }

    /** An object of another interface has its label as its name. Inherited names belong only to the current version. */
    static List<Ttlv> read(ManagedObject object) {
        ObjectMetadata metadata = object.metadata();
        String label = object.object().label();
        List<Ttlv> inherited = metadata.revision() == 0 && !label.isEmpty()
                ? List.of(Tag.NAME.of(Tag.NAME_VALUE.of(label), NameType.UNINTERPRETED_TEXT_STRING.item()))
                : decoded(metadata.inherited());
        return Stream.concat(
                        inherited.stream().filter(it -> !it.is(Tag.NAME) || object.isCurrent()),
                        decoded(metadata.own()).stream())
                .toList();
    }

    private static List<Ttlv> decoded(Octets encoded) {
        try {
            List<Ttlv> items = encoded.isEmpty()
                    ? List.of()
                    : TtlvCodec.decode(encoded.toByteArray()).items();
            items.forEach(RecordedAttributes::check);
            return items;
        } catch (KmipError _) {
            // PKCS#11 applications can store any bytes. One such object must not make every Locate fail.
            return List.of();
        }
    }

    private static void check(Ttlv item) {
        TagRegistry.attributeType(item.tag()).ifPresent(item::checkType);
        if (AttributeTable.isOfClients(item.tag())) {
            AttributeTable.check(item);
        }
        // Each of these readers throws if the item is malformed.
        var _ = switch (item.tag()) {
            case LAST_CHANGE_DATE, ARCHIVE_DATE, COMPROMISE_OCCURRENCE_DATE -> item.time();

            case USAGE_LIMITS_COUNT -> item.longInteger();
            case KEY_WRAPPING_SPECIFICATION -> item.items();
            case ATTRIBUTE_INDEX -> AttributeIndexes.parse(item);
            default -> isNote(item) && !item.is(IMPORTED_ID) ? ObjectValue.formOf(item) : AttributeTable.term(item);
        };
    }

    static boolean isNote(Ttlv item) {
        return TagRegistry.attributeType(item.tag()).isEmpty();
    }

    /** Adds an instance, or replaces the only one. */
    public void put(Ttlv attribute) {
        if (!passToToken(attribute)) {
            items.removeIf(it -> it.is(attribute.tag()) && !AttributeTable.is(it.tag(), AttributeTable.Trait.MULTIPLE));
            items.add(attribute);
        }
    }

    /** Keeps the order of the instances. */
    public void replace(Ttlv before, int position, Ttlv after) {
        if (AttributeTable.is(after.tag(), AttributeTable.Trait.MULTIPLE)) {
            items.set(indexOf(before, position), after);
        } else {
            put(after);
        }
    }

    /** @param position among the instances of the attribute, of which several can be equal */
    public void remove(Ttlv attribute, int position) {
        if (AttributeTable.is(attribute.tag(), AttributeTable.Trait.MULTIPLE)) {
            int count = places(attribute).size();
            items.remove(indexOf(attribute, position));
            AttributeIndexes.remove(items, AttributeName.of(attribute), count, position);
        } else {
            items.removeIf(it -> it.is(attribute.tag()));
        }
    }

    private List<Integer> places(Ttlv attribute) {
        AttributeName name = AttributeName.of(attribute);
        return IntStream.range(0, items.size())
                .filter(it -> name.names(items.get(it)))
                .boxed()
                .toList();
    }

    private int indexOf(Ttlv attribute, int position) {
        List<Integer> places = places(attribute);
        if (!items.contains(attribute)) {
            throw ResultReason.ATTRIBUTE_READ_ONLY.because("The server maintains this " + attribute + ".");
        }
        // Equal links are shown only once, so a position can be too low.
        return places.stream()
                .skip(position)
                .filter(it -> items.get(it).equals(attribute))
                .findFirst()
                .orElse(items.indexOf(attribute));
    }

    /** Returns false if the token does not enforce the attribute. */
    private boolean passToToken(Ttlv attribute) {
        if (attribute.is(Tag.ACTIVATION_DATE)) {
            settings.start(millis(attribute));
        } else if (attribute.is(Tag.DEACTIVATION_DATE)) {
            settings.end(millis(attribute));
        } else if (attribute.is(Tag.PROTECT_STOP_DATE) && (objectClass.isKey() || objectClass == ObjectClass.DATA)) {
            settings.constrain(new KeyEdit.Expires(millis(attribute)));
        } else if (attribute.is(Tag.PROCESS_START_DATE) && objectClass.isKey()) {
            settings.constrain(new KeyEdit.ProcessStart(millis(attribute)));
        } else if (attribute.is(Tag.USAGE_LIMITS)) {
            settings.limits(limits.with(UsageLimit.parse(attribute, usedElsewhere(items))));
        } else if (attribute.equals(PROTECTION)) {
            settings.constrain(new KeyEdit.DeletionProtection(true));
        } else if (attribute.is(Tag.SENSITIVE)) {
            settings.sensitive(attribute.bool());
        } else if (attribute.is(Tag.EXTRACTABLE)) {
            settings.extractable(attribute.bool());
        } else {
            return false;
        }
        return true;
    }

    /** @param isCurrent whether the object's names pass to the next version */
    ObjectSettings settings(long revision, boolean isCurrent) {
        // What is written must pass the check of every later read.
        items.forEach(RecordedAttributes::check);
        if (!periodOf(items).equals(periodBefore)) {
            settings.schedule(periodOf(items));
        }
        Predicate<Ttlv> isInherited =
                it -> AttributeTable.is(it.tag(), AttributeTable.Trait.INHERITED) && (isCurrent || !it.is(Tag.NAME));
        List<Long> terms = items.stream()
                .flatMap(it -> AttributeTable.term(it).stream())
                .distinct()
                .map(it -> ObjectMetadata.term(Octets.utf8(it)))
                .toList();
        settings.metadata(new ObjectMetadata(revision, terms, encoded(isInherited), encoded(isInherited.negate())));
        return settings;
    }

    private Octets encoded(Predicate<Ttlv> which) {
        return Octets.wrap(
                TtlvCodec.encode(Tag.ATTRIBUTES.of(items.stream().filter(which).toList())));
    }

    /** The token knows the years 1970 to 9999. */
    private static long millis(Ttlv date) {
        return Math.clamp(date.time().toEpochMilli(), 0, KeyEdit.MAX_MILLIS);
    }
}
