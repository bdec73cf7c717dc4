package io.craton.hsm.kmip.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ObjectSettings;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.NameType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the KMIP attributes to store for a new or changed object. Those that the token enforces become its own
 * attributes, and the others go into the object's metadata as TTLV. Items whose tags are no attributes are internal
 * notes of the server, which clients can neither send nor see. Not thread-safe.
 */
public final class RecordedAttributes {
    /** The note with the identifier that Import has chosen. */
    public static final Tag IMPORTED_ID = Tag.REPLACED_UNIQUE_IDENTIFIER;

    private final boolean isKey;
    private final KeyLimits limits;
    private final ObjectSettings settings;
    private final List<Ttlv> items;

    RecordedAttributes(ObjectClass objectClass, KeyLimits limits, List<Ttlv> before) {
        this.isKey = objectClass.isKey();
        this.limits = limits;

        this.settings = new ObjectSettings(objectClass);
        this.items = new ArrayList<>(before);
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
    public void replace(Ttlv before, Ttlv after) {
        if (AttributeTable.is(after.tag(), AttributeTable.Trait.MULTIPLE)) {
            items.set(indexOf(before), after);
        } else {
            put(after);
        }
    }

    public void remove(Ttlv attribute) {
        if (AttributeTable.is(attribute.tag(), AttributeTable.Trait.MULTIPLE)) {
            items.remove(indexOf(attribute));
        } else {
            items.removeIf(it -> it.is(attribute.tag()));
        }
    }

    private int indexOf(Ttlv attribute) {
        if (!items.contains(attribute)) {
            throw ResultReason.ATTRIBUTE_READ_ONLY.because("The server maintains this " + attribute + ".");
        }
        return items.indexOf(attribute);
    }

    /** Returns false if the token does not enforce the attribute. */
    private boolean passToToken(Ttlv attribute) {
        if (attribute.is(Tag.ACTIVATION_DATE)) {
            settings.start(millis(attribute));
        } else if (attribute.is(Tag.DEACTIVATION_DATE)) {
            settings.end(millis(attribute));
        } else if (attribute.is(Tag.PROTECT_STOP_DATE) && isKey) {
            // A secret protects nothing inside the token, and must stay readable after this date (test case BL-M-4).
            settings.constrain(new KeyEdit.Expires(millis(attribute)));
        } else if (attribute.is(Tag.PROCESS_START_DATE) && isKey) {
            settings.constrain(new KeyEdit.ProcessStart(millis(attribute)));
        } else if (attribute.is(Tag.USAGE_LIMITS)) {
            settings.limits(limits.with(UsageLimit.parse(attribute)));
        } else if (attribute.is(Tag.SENSITIVE)) {
            settings.sensitive(attribute.bool());
        } else if (attribute.is(Tag.EXTRACTABLE)) {
            settings.extractable(attribute.bool());
        } else {
            return false;
        }
        return true;
    }

    /** Throws unless the attributes are valid and fit into the object's metadata. */
    void requireStorable() {
        settings(1, true);
    }

    /** @param isCurrent whether the object's names pass to the next version */
    ObjectSettings settings(long revision, boolean isCurrent) {
        // What is written must pass the check of every later read.
        items.forEach(RecordedAttributes::check);
        Predicate<Ttlv> isInherited =
                it -> AttributeTable.is(it.tag(), AttributeTable.Trait.INHERITED) && (isCurrent || !it.is(Tag.NAME));
        List<Long> terms = items.stream()
                .flatMap(it -> AttributeTable.term(it).stream())
                .distinct()
                .map(it -> ObjectMetadata.term(KeyWording.utf8(it)))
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
