package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.lifecycle.KeyState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything about one version of a key except its secret.
 *
 * @param token the label of its token
 * @param stateRecord absent for a built-in object
 * @param versionStates the states that the versions of the key have, each once
 * @param constraints what applications have set for the key and for this version
 * @param objects the main object first, each with all its public attributes
 * @param uniqueId the CKA_UNIQUE_ID of the main object, which is its identifier in KMIP
 * @param awsKeyId the name with which AWS's API created the key, and which it keeps after a rename; otherwise absent
 * @param awsPolicy {@code delegating} for a key policy of AWS that leaves access to the grants, {@code unenforced} with grants of AWS and for any
 *     other; absent if no client has set one
 * @param aliasOf the name of the key that an AWS alias refers to; otherwise absent
 * @param uri the PKCS#11 URI of the main object (RFC 7512)
 * @param keptIn where the value of the main object is: {@code the cluster}, or {@code device NAME}
 * @param owner absent for a shared key
 * @param origin {@code generated} or {@code imported} by an operator, or for example {@code application shop}
 * @param protection sentences on whether the key can leave the token, and on its origin
 * @param mechanisms the only ones that the key allows; empty if it allows all
 * @param publicKey PEM; absent if there is none
 * @param openSshKey the public key as a line of {@code authorized_keys}; absent if OpenSSH does not know its type
 * @param days the last 30 days in UTC, oldest first
 * @param recentUsers the most recent first
 * @param permittedUsers the applications whose grants allow them to use the main object; absent while the node starts
 * @param usersOnApproval those of the permitted users that need an approval for each use
 * @param loss sentences on what destroying all its objects means
 */
public record KeyDetails(
        int slot,
        String token,
        KeyEntry key,
        @Nullable KeyStateView stateRecord,
        List<KeyState> versionStates,
        List<Constraint> constraints,
        List<ObjectView> objects,
        String keptIn,
        @Nullable String owner,
        String origin,
        List<String> protection,
        List<String> mechanisms,
        String uniqueId,
        @Nullable String awsKeyId,
        @Nullable String awsPolicy,
        @Nullable String aliasOf,
        String uri,
        @Nullable String publicKey,
        @Nullable String openSshKey,
        List<CertificateEntry> certificates,
        List<UsesOfDay> days,
        List<RecentUser> recentUsers,
        @Nullable List<String> permittedUsers,
        List<String> usersOnApproval,
        String loss) {

    /** What follows the name of a permitted user; empty if it needs no approval. */
    public String approvalMark(String user) {
        return usersOnApproval.contains(user) ? " (needs approval)" : "";
    }

    /** Whether the key has a policy of AWS that seems to decide about access, and does not. */
    public boolean hasUnenforcedAwsPolicy() {
        return "unenforced".equals(awsPolicy);
    }

    /** Whether a constraint begins or ends a use of this version at a certain time. */
    public boolean hasDatedConstraint() {
        return constraints.stream()
                .anyMatch(it -> List.of("not-before", "expiry", "process-start").contains(it.kind()));
    }

    /**
     * @param kind for example {@code deletion-protection}
     * @param effect a sentence with its value
     */
    public record Constraint(String kind, boolean allVersions, String effect) {}

    public record UsesOfDay(String date, long uses) {}

    /** @param kind {@code application} or {@code operator} */
    public record RecentUser(String name, String kind, long uses, Instant lastUsedAt) {}
}
