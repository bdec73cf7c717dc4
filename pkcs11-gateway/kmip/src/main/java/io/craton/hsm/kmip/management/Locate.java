package io.craton.hsm.kmip.management;

import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.object.AttributeTable;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.ObjectGroupMember;
import io.craton.hsm.kmip.ttlv.value.StorageStatusMask;
import io.craton.hsm.kms.KmsRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds objects by their attributes, the newest first (KMIP 1.4, section 4.9). */
public final class Locate {
    /** Of the attributes, which are compared with every object of a scan. */
    private static final int MAX_BYTES = 4_096;

    private Locate() {}

    public static List<Ttlv> locate(KmipCall call, Ttlv payload, RecentObjectCache recent) {
        payload.allowOnly(
                Tag.MAXIMUM_ITEMS,
                Tag.OFFSET_ITEMS,
                Tag.STORAGE_STATUS_MASK,
                Tag.OBJECT_GROUP_MEMBER,
                Tag.OBJECT_TYPE,
                Tag.ATTRIBUTE,
                Tag.ATTRIBUTES,
                Tag.TEMPLATE_ATTRIBUTE);
        // An Object Type beside the attributes, where Create has it, can only mean the attribute.
        List<Ttlv> criteria = AttributeTable.merged(KmipAttributes.read(payload), payload.all(Tag.OBJECT_TYPE));
        int offset = payload.find(Tag.OFFSET_ITEMS).map(Ttlv::integer).orElse(0);
        int limit = payload.find(Tag.MAXIMUM_ITEMS).map(Ttlv::integer).orElse(Integer.MAX_VALUE);
        if (offset < 0 || limit < 0 || TtlvCodec.size(payload) > MAX_BYTES) {
            throw ResultReason.INVALID_FIELD.because(
                    "Locate takes no negative numbers, and at most " + MAX_BYTES + " bytes of attributes.");
        }
        List<Ttlv> found = found(call, payload, criteria, recent).reversed();
        Stream<Ttlv> count = payload.has(Tag.OFFSET_ITEMS) || limit == 0
                ? Stream.of(Tag.LOCATED_ITEMS.of(found.size()))
                : Stream.empty();
        return Stream.concat(count, found.stream().skip(offset).limit(limit)).toList();
    }

    private static List<Ttlv> found(KmipCall call, Ttlv payload, List<Ttlv> criteria, RecentObjectCache recent) {
        int storage = payload.find(Tag.STORAGE_STATUS_MASK)
                .map(Ttlv::integer)
                .orElse(StorageStatusMask.ONLINE_STORAGE.code());
        boolean onlyFresh =
                payload.find(ObjectGroupMember.class).equals(Optional.of(ObjectGroupMember.GROUP_MEMBER_FRESH));
        // A group is the least selective.
        String term = criteria.stream()
                .sorted(Comparator.comparing(it -> it.is(Tag.OBJECT_GROUP)))
                .flatMap(it -> AttributeTable.term(it).stream())
                .findFirst()
                .orElse("");
        Map<Tag, List<Ttlv>> byTag = new HashMap<>(criteria.stream().collect(Collectors.groupingBy(Ttlv::tag)));
        // They come last, because each digest is a read of an object.
        List<Ttlv> digests = Objects.requireNonNullElse(byTag.remove(Tag.DIGEST), List.of());
        boolean wantsDestroyed = StorageStatusMask.DESTROYED_STORAGE.isIn(storage) && !onlyFresh;
        List<Ttlv> found = new ArrayList<>(wantsDestroyed ? destroyed(call, criteria, recent) : List.of());
        long[] bytes = {0};
        Predicate<KmipObject> meetsAll =
                it -> (it.stored().isArchived() ? StorageStatusMask.ARCHIVAL_STORAGE : StorageStatusMask.ONLINE_STORAGE)
                                .isIn(storage)
                        && (!onlyFresh || it.isFresh())
                        && byTag.values().stream().allMatch(wanted -> meets(it::attributes, wanted))
                        && digests.stream()
                                .allMatch(wanted -> recent.digest(call, it)
                                        .filter(own -> matches(own, wanted))
                                        .isPresent());
        boolean asksForFresh = onlyFresh || byTag.containsKey(Tag.FRESH);
        Predicate<KmipObject> isWanted = it -> meetsAll.test(asksForFresh ? it.withExactFresh() : it);
        boolean isByName = criteria.stream()
                .anyMatch(it -> it.is(Tag.NAME) && AttributeTable.term(it).isPresent());
        (isByName ? named(call, term, isWanted) : KmipObject.search(call, term).filter(isWanted)).forEach(it -> {
            bytes[0] += TtlvCodec.size(it.identifier());
            KmsRequest.reserveResult(bytes[0]);
            found.add(it.identifier());
        });
        return found;
    }

    private static List<Ttlv> destroyed(KmipCall call, List<Ttlv> criteria, RecentObjectCache recent) {
        Collection<List<Ttlv>> byTag =
                criteria.stream().collect(Collectors.groupingBy(Ttlv::tag)).values();
        return recent.destroyed(call)
                .filter(it -> byTag.stream().allMatch(wanted -> meets(it::all, wanted)))
                .map(it -> it.get(Tag.UNIQUE_IDENTIFIER))
                .toList();
    }

    /** Of several objects with a name, the one that has it as its label had it first. A secret hides no key. */
    static Stream<KmipObject> named(KmipCall call, String name, Predicate<KmipObject> isWanted) {
        List<KmipObject> namesakes = KmipObject.lookUp(call, name, isWanted).toList();
        return new ManagedObjects(call.keys())
                .nearest(namesakes, KmipObject::stored)
                .sorted(Comparator.comparing(
                                (KmipObject it) -> it.stored().object().label().equals(name))
                        .thenComparing(it -> it.stored().objectClass() != ObjectClass.DATA));
    }

    /** @param wanted with the same tag; two dates are a range */
    private static boolean meets(Function<Tag, List<Ttlv>> attributes, List<Ttlv> wanted) {
        List<Ttlv> present = attributes.apply(wanted.getFirst().tag());
        if (wanted.size() == 2 && wanted.getFirst().type() == ItemType.DATE_TIME) {
            List<Instant> ends = wanted.stream().map(Ttlv::time).sorted().toList();
            return present.stream()
                    .anyMatch(it ->
                            !it.time().isBefore(ends.getFirst()) && !it.time().isAfter(ends.getLast()));
        }
        return wanted.stream().allMatch(one -> present.stream().anyMatch(it -> matches(it, one)));
    }

    /** A structure may have further fields, a mask further bits, and a limit a larger number. */
    private static boolean matches(Ttlv present, Ttlv wanted) {
        if (!present.is(wanted.tag()) || present.type() != wanted.type()) {
            return false;
        }
        if (wanted.type() == ItemType.STRUCTURE) {
            return wanted.items().stream()
                    .allMatch(field -> present.items().stream().anyMatch(it -> matches(it, field)));
        }
        return switch (wanted.tag()) {
            case CRYPTOGRAPHIC_USAGE_MASK -> (wanted.integer() & ~present.integer()) == 0;
            case USAGE_LIMITS_TOTAL, USAGE_LIMITS_COUNT -> present.longInteger() >= wanted.longInteger();
            default -> present.equals(wanted);
        };
    }
}
