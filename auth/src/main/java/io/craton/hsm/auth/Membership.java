package io.craton.hsm.auth;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The groups that an operator was in at sign-in. A session keeps them, so that its roles follow later changes of the
 * role assignments. Only digests are kept, because names can be long.
 *
 * @param revision the revision of the operator settings at sign-in; 0 if no groups were recorded
 * @param complete false if groups were left out to save space
 */
public record Membership(long revision, Set<Octets> digests, boolean complete) {
    public static final int DIGEST_BYTES = 16;
    public static final int MAX_GROUPS = 128;
    public static final Membership UNKNOWN = new Membership(0, Set.of(), false);

    public Membership {
        digests = Set.copyOf(digests);
    }

    /** Records all groups if there are at most {@code room} of them, and otherwise only those that have a role. */
    public static Membership of(long revision, Set<String> groups, RoleMapping mapping, int room) {
        if (revision == 0) {
            return UNKNOWN;
        }
        boolean complete = groups.size() <= Math.min(room, MAX_GROUPS);
        return new Membership(
                revision,
                groups.stream()
                        .filter(group ->
                                complete || !mapping.rolesOf(Set.of(group)).isEmpty())
                        .sorted()
                        .limit(MAX_GROUPS)
                        .map(Membership::digest)
                        .collect(Collectors.toSet()),
                complete);
    }

    static Octets digest(String group) {
        return Octets.copyOf(Sha256.newDigest().digest(group.getBytes(StandardCharsets.UTF_8)), 0, DIGEST_BYTES);
    }

    /** False only if the operator was certainly not in the group. */
    public boolean mayInclude(String group) {
        return !complete || digests.contains(digest(group));
    }
}
