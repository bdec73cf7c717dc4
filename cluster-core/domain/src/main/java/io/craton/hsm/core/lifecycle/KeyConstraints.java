package io.craton.hsm.core.lifecycle;

import java.time.Duration;

/**
 * What applications and operators have set for a whole key or secret. The token records it with every version. Immutable.
 *
 * @param minDecryptionVersion older versions are not used at all; at least 1. Writes to a secret raise it as they destroy them.
 * @param minEncryptionVersion older versions only decrypt, verify and unwrap; 0 for no minimum
 * @param isDeletionProtected whether nobody can destroy a version that is still in use, or schedule the deletion
 * @param isImportOnly whether the token refuses to generate a version
 * @param allowsPlaintextBackup whether a readable key may leave in one backup, with the versions below the minimums
 * @param keptVersions how many of the newest versions of a secret a write keeps; 0 if it is not set
 * @param needsCheckAndSet whether a write to a secret must name the version that it follows
 * @param versionLifetimeMillis after which a new version of a key expires, and one of a secret is deleted; 0 for never
 * @param vaultCreationMillis when KV has created the secret, or when a Vault has generated the key that was restored from
 *     its backup; 0 for all others. Vault's defaults then apply to later versions.
 * @param needsApproval whether each use of the secret or private key needs an approval. Only operators set this.
 */
public record KeyConstraints(
        int minDecryptionVersion,
        int minEncryptionVersion,
        boolean isDeletionProtected,
        boolean isImportOnly,
        boolean allowsPlaintextBackup,
        int keptVersions,
        boolean needsCheckAndSet,
        long versionLifetimeMillis,
        long vaultCreationMillis,
        boolean needsApproval) {
    public static final KeyConstraints NONE = new KeyConstraints(1, 0, false, false, false, 0, false, 0, 0, false);

    /** A hundred years. */
    public static final long MAX_LIFETIME_MILLIS = Duration.ofDays(36_500).toMillis();

    /** Where a version with this number stands in relation to the minimum versions. */
    public VersionConstraints.Minimum minimumFor(int version) {
        if (version < minDecryptionVersion) {
            return allowsPlaintextBackup
                    ? VersionConstraints.Minimum.KEPT_FOR_BACKUPS
                    : VersionConstraints.Minimum.BELOW_DECRYPTION;
        }
        return version < minEncryptionVersion
                ? VersionConstraints.Minimum.BELOW_ENCRYPTION
                : VersionConstraints.Minimum.MET;
    }

    /** These constraints, with the minimum versions, the protection and the approvals of others where those are stricter. */
    public KeyConstraints tightenedBy(KeyConstraints other) {
        int decryption = Math.max(minDecryptionVersion, other.minDecryptionVersion);
        int encryption = Math.max(minEncryptionVersion, other.minEncryptionVersion);
        return new KeyConstraints(
                decryption,
                encryption == 0 ? 0 : Math.max(decryption, encryption),
                isDeletionProtected || other.isDeletionProtected,
                isImportOnly,
                allowsPlaintextBackup,
                keptVersions,
                needsCheckAndSet,
                versionLifetimeMillis,
                vaultCreationMillis,
                needsApproval || other.needsApproval);
    }
}
