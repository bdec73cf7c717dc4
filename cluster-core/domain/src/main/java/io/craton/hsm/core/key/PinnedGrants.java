package io.craton.hsm.core.key;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The grants of the applications that a rotation could lock out, because they name a key by something that every version
 * changes, such as its ID. A token does not know the applications, so a command brings these along. The limit on the
 * registry of applications bounds them.
 *
 * @param applications for each, the text of all its grants in the token
 */
public record PinnedGrants(List<List<String>> applications) {
    public static final PinnedGrants NONE = new PinnedGrants(List.of());

    /** The attributes in which every new version differs. */
    private static final List<AttributeType> UNIQUE = List.of(
            AttributeType.ID,
            AttributeType.UNIQUE_ID,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.MODULUS,
            AttributeType.CHECK_VALUE,
            AttributeType.VENDOR_KEY_VERSION);

    public static PinnedGrants among(Collection<AccessPolicy> policies, SlotId slot) {
        return new PinnedGrants(policies.stream()
                .map(policy ->
                        policy.grants().stream().filter(it -> it.covers(slot)).toList())
                .filter(grants ->
                        grants.stream().flatMap(it -> it.keys().stream()).anyMatch(it -> UNIQUE.contains(it.type())))
                .map(grants -> grants.stream().map(Grant::text).toList())
                .distinct()
                .toList());
    }

    /** Whether one of the applications has a right on this version that it would not have on the next one. */
    public boolean loseSuccessorOf(SlotId slot, Attributes version) {
        Attributes successor = inherited(version);
        return applications.stream()
                .map(grants ->
                        new AccessPolicy(grants.stream().map(Grant::parse).toList(), Rates.UNLIMITED))
                .anyMatch(policy -> losesRight(policy, slot, version, successor));
    }

    /** The attributes that a version has in common with its successor. */
    public static Attributes inherited(Attributes version) {
        Attributes.Builder successor = version.toBuilder();
        UNIQUE.forEach(successor::remove);
        return successor.build();
    }

    /** Whether the policy has a right on the first object, but not on the second. */
    public static boolean losesRight(AccessPolicy policy, SlotId slot, Attributes before, Attributes after) {
        return Stream.of(Right.values())
                .anyMatch(right -> policy.permits(right, slot, before) && !policy.permits(right, slot, after));
    }

    /** Omits the grants, because they contain labels. */
    @Override
    public String toString() {
        return "PinnedGrants[" + applications.size() + " applications]";
    }
}
