package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The key policy and the grants that clients of the AWS API have given a key. The token returns them and never evaluates
 * them. CKA_VENDOR_AWS_POLICY holds a byte that is 1 for {@code onlyDelegates}, and then in UTF-8 the policy and the ID and
 * text of each grant, with zero bytes between them.
 *
 * @param text empty for AWS's default policy
 * @param onlyDelegates whether the text leaves all access to the account, which here means to the grants of applications
 * @param grants their texts by their IDs
 */
public record AwsPolicy(String text, boolean onlyDelegates, SortedMap<String, String> grants) {
    /** Of the text, as at AWS. Here, the grants count too. */
    public static final int MAX_BYTES = 32_768;

    public static final String SEPARATOR = "\0";

    public static final AwsPolicy DEFAULT = new AwsPolicy("", true, Collections.emptySortedMap());

    public static Optional<AwsPolicy> of(Attributes object) {
        return object.bytes(AttributeType.VENDOR_AWS_POLICY)
                .filter(it -> !it.isEmpty())
                .map(it -> decoded(it.toByteArray()));
    }

    private static AwsPolicy decoded(byte[] value) {
        String[] fields = new String(value, 1, value.length - 1, StandardCharsets.UTF_8).split(SEPARATOR, -1);
        SortedMap<String, String> grants = new TreeMap<>();
        for (int id = 1; id + 1 < fields.length; id += 2) {
            grants.put(fields[id], fields[id + 1]);
        }
        return new AwsPolicy(fields[0], value[0] == 1, grants);
    }

    /** @param grant empty to remove it */
    public AwsPolicy withGrant(String id, String grant) {
        SortedMap<String, String> changed = new TreeMap<>(grants);
        changed.compute(id, (_, _) -> grant.isEmpty() ? null : grant);
        return new AwsPolicy(text, onlyDelegates, changed);
    }

    /** The value of the attribute. */
    public Octets encoded() {
        StringBuilder all = new StringBuilder(onlyDelegates ? "\1" : "\0").append(text);
        grants.forEach((id, grant) ->
                all.append(SEPARATOR).append(id).append(SEPARATOR).append(grant));
        return equals(DEFAULT) ? Octets.EMPTY : Octets.wrap(all.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Whether it would decide about access at AWS. Revoking a grant would end an access there, but not here. */
    public boolean isUnenforced() {
        return !onlyDelegates || !grants.isEmpty();
    }

    /** Its kind in the audit log and the admin API. */
    public String word() {
        return isUnenforced() ? "unenforced" : "delegating";
    }

    public static boolean isValid(Octets value) {
        return value.length() <= 1 + MAX_BYTES;
    }
}
