package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.keys.token.KeyWording;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the grants of all applications mean for a new name, a rotation or a rename. A grant can name a key by something
 * that every version changes, such as its ID.
 *
 * @param applications their present policies, by name; must not block
 */
public record KeyGrants(Supplier<Map<String, AccessPolicy>> applications) {
    /** For callers that neither rotate nor rename keys. */
    public static final KeyGrants NONE = new KeyGrants(Map::of);

    /** The attributes in which every new version differs. */
    private static final List<AttributeType> UNIQUE = List.of(
            AttributeType.ID,
            AttributeType.UNIQUE_ID,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.MODULUS,
            AttributeType.CHECK_VALUE,
            AttributeType.VENDOR_KEY_VERSION);

    /** Those that have a right on the selected version, but would not have it on a new one. */
    public List<String> losingNextVersion(SlotId slot, Key key) {
        Attributes selected = key.selectedVersion().main().attributes();
        Attributes.Builder successor = selected.toBuilder();
        UNIQUE.forEach(successor::remove);
        return losing(slot, selected, successor.build());
    }

    /**
     * A new name as the grants spell it, so that they select it. The longest label of a grant decides, if the creator may
     * use that spelling. Among equals, the name stays as it is.
     */
    public String spelling(SlotId slot, AccessPolicy creator, String name) {
        Octets given = KeyWording.utf8(name);
        record Choice(int length, Octets label) {}
        return applications.get().values().stream()
                .flatMap(policy -> sharedGrants(slot, policy))
                .flatMap(grant -> grant.keys().stream())
                .flatMap(it ->
                        it
                                .spelling(given)
                                .map(label -> new Choice(it.text().length() - (it.isPrefix() ? 1 : 0), label))
                                .stream())
                .filter(it -> mayCreate(slot, creator, it.label()))
                .max(Comparator.comparingInt(Choice::length)
                        .thenComparing(it -> it.label().equals(given))
                        .thenComparing(Choice::label))
                .map(it -> new String(it.label().toByteArray(), StandardCharsets.UTF_8))
                .orElse(name);
    }

    private static Stream<Grant> sharedGrants(SlotId slot, AccessPolicy policy) {
        return policy.grants().stream().filter(grant -> grant.covers(slot) && !grant.namesOwner());
    }

    /** As far as the label decides that. */
    private static boolean mayCreate(SlotId slot, AccessPolicy creator, Octets label) {
        Attributes object = Attributes.builder().put(AttributeType.LABEL, label).build();
        return sharedGrants(slot, creator)
                .filter(grant -> grant.rights().contains(Right.CREATE))
                .anyMatch(grant ->
                        grant.keys().stream().allMatch(it -> it.type() != AttributeType.LABEL || it.matches(object)));
    }

    /** Those that have a right on the first object, but not on the second, sorted by name. */
    public List<String> losing(SlotId slot, Attributes before, Attributes after) {
        return applications.get().entrySet().stream()
                .filter(it -> Stream.of(Right.values())
                        .anyMatch(right -> it.getValue().permits(right, slot, before)
                                && !it.getValue().permits(right, slot, after)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
