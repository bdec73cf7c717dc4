package io.craton.hsm.core.key;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AwsPolicy;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.object.ObjectLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Sets one constraint or description of a key or secret, and leaves all others as they are. The token's leader applies a list
 * of edits in one step, so concurrent callers never undo each other. A constructor throws a {@link Refusal} for a value that no
 * key can have. Times are milliseconds since the epoch.
 */
public sealed interface KeyEdit {
    /** The most edits of one request. */
    int MAX_AT_ONCE = 32;

    /** The end of the year 9999. */
    long MAX_MILLIS = 253_402_300_799_999L;

    /** Changes the {@link KeyConstraints}. */
    sealed interface OfKey extends KeyEdit {}

    /** Changes the {@link VersionConstraints}. */
    sealed interface OfVersion extends KeyEdit {}

    /** Changes text that has no effect. */
    sealed interface OfText extends KeyEdit {}

    record MinDecryptionVersion(int version) implements OfKey {}

    /** @param version 0 for no minimum */
    record MinEncryptionVersion(int version) implements OfKey {}

    record DeletionProtection(boolean isOn) implements OfKey {}

    /** Only an operator sets this. Turning it off needs the approvals of a use. */
    record ApprovalRequired(boolean isOn) implements OfKey {}

    record ImportOnly(boolean isOn) implements OfKey {}

    record PlaintextBackup(boolean isAllowed) implements OfKey {}

    /** Only for a new key or secret. See {@link KeyConstraints#vaultCreationMillis}. */
    record VaultCreation(long millis) implements OfKey {
        public VaultCreation {
            checkTime(millis, 0);
        }
    }

    /** @param count 0 for the default */
    record KeptVersions(int count) implements OfKey {
        /** A write adds its version before it destroys the oldest. */
        public static final int MAX = VersionLedger.MAX_VERSIONS - 1;

        public KeptVersions {
            if (count < 0 || count > MAX) {
                throw Refusal.malformed("The number of versions to keep must be between 0 and " + MAX + ".");
            }
        }
    }

    record CheckAndSet(boolean isRequired) implements OfKey {}

    /** @param millis 0 for no end */
    record VersionLifetime(long millis) implements OfKey {
        public VersionLifetime {
            if (millis < 0 || millis > KeyConstraints.MAX_LIFETIME_MILLIS) {
                throw Refusal.malformed("The lifetime of a version must be at most 100 years.");
            }
        }
    }

    /**
     * Sets the interval of the key's {@link RotationSchedule}, which counts from the creation of the current version.
     *
     * @param millis 0 for no schedule
     */
    record RotationPeriod(long millis) implements KeyEdit {
        public RotationPeriod {
            if (millis != 0
                    && (millis < RotationSchedule.MIN_INTERVAL.toMillis() || millis > RotationSchedule.MAX_MILLIS)) {
                throw Refusal.malformed("The rotation period must be between one hour and ten years, or 0 for none.");
            }
        }

        public RotationPeriod(Duration period) {
            this(TimeUnit.MILLISECONDS.convert(period));
        }
    }

    /** @param millis {@link VersionConstraints#ALWAYS} to remove it */
    record NotBefore(long millis) implements OfVersion {
        public NotBefore {
            checkTime(millis, VersionConstraints.ALWAYS);
        }
    }

    /** @param millis {@link VersionConstraints#NEVER} to remove it */
    record Expires(long millis) implements OfVersion {
        public Expires {
            checkTime(millis, VersionConstraints.NEVER);
        }
    }

    /** @param millis {@link VersionConstraints#ALWAYS} to remove it */
    record ProcessStart(long millis) implements OfVersion {
        public ProcessStart {
            checkTime(millis, VersionConstraints.ALWAYS);
        }
    }

    /** @param operations some of {@link VersionConstraints#OPERATIONS}; later versions inherit them */
    record PermittedOperations(List<Operation> operations) implements OfVersion {
        public PermittedOperations {
            operations = VersionConstraints.OPERATIONS.stream()
                    .filter(operations::contains)
                    .toList();
        }
    }

    /** Marks the version as deleted, or brings it back and cancels a deletion that is still to come. */
    record SoftDeletion(boolean isDeleted) implements OfVersion {}

    /** Has the version count as deleted from this time on, unless that happens earlier anyway. */
    record SoftDeletionAt(long millis) implements OfVersion {
        public SoftDeletionAt {
            checkTime(millis, VersionConstraints.NEVER);
        }
    }

    /**
     * Adds or overwrites tags.
     *
     * @param removesOthers whether the key has no other tags afterwards
     */
    record SetTags(List<Tag> tags, boolean removesOthers) implements OfText {
        public record Tag(String name, String value) {}

        public SetTags(Map<String, String> tags, boolean removesOthers) {
            KeyTags.check(tags);
            this(
                    tags.entrySet().stream()
                            .map(it -> new Tag(it.getKey(), it.getValue()))
                            .toList(),
                    removesOthers);
        }
    }

    /** Removing a tag that is not there changes nothing. */
    record RemoveTags(List<String> names) implements OfText {
        public RemoveTags {
            if (names.size() > KeyTags.MAX_TAGS
                    || names.stream().mapToLong(String::length).sum() > KeyTags.MAX_BYTES) {
                throw Refusal.malformed(KeyTags.LIMITS);
            }
            names = List.copyOf(names);
        }
    }

    /** @param text empty to remove it */
    record Description(String text) implements OfText {
        public Description {
            checkLength("description", text, ObjectLimits.MAX_DESCRIPTION_BYTES);
        }
    }

    /** @param text empty to remove it; only a secret or a private key has one, and later versions do not inherit it */
    record ContentType(String text) implements OfText {
        public ContentType {
            checkLength("content type", text, ObjectLimits.MAX_CONTENT_TYPE_BYTES);
        }
    }

    /** The policy of the token decides whether it stores one that does more than delegate. */
    record SetAwsPolicy(String text, boolean onlyDelegates) implements OfText {
        public SetAwsPolicy {
            checkAwsText("key policy", text);
        }

        public AwsPolicy appliedTo(AwsPolicy before) {
            return new AwsPolicy(text, onlyDelegates, before.grants());
        }
    }

    /**
     * Stores one of AWS's grants, if the policy of the token allows that.
     *
     * @param identity in JSON; a grant with the same one is replaced
     */
    record AddAwsGrant(String identity, String text) implements OfText {
        public AddAwsGrant {
            checkAwsText("grant", text);
            checkAwsText("grant", identity);
        }

        /** The ID that it has on the key with this UID. */
        public String idFor(String uid) {
            return Sha256.hex(("[\"" + uid + "\"," + identity + "]").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Refused if the key has no such grant. */
    record RemoveAwsGrant(String id) implements OfText {
        public RemoveAwsGrant {
            checkAwsText("grant", id);
        }
    }

    private static void checkAwsText(String what, String text) {
        checkLength(what, text, AwsPolicy.MAX_BYTES);
        if (text.contains(AwsPolicy.SEPARATOR)) {
            throw Refusal.malformed("A " + what + " must not contain the character U+0000.");
        }
    }

    /** @param text empty to remove it */
    record SetAzureNote(AzureNote note, String text) implements OfText {
        public SetAzureNote {
            checkLength("policy", text, AzureNote.MAX_BYTES);
            KeyTags.check(Map.of(note.name(), text));
        }
    }

    private static void checkTime(long millis, long none) {
        if (millis != none && (millis < 0 || millis > MAX_MILLIS)) {
            throw Refusal.malformed("A time must be in the years 1970 to 9999.");
        }
    }

    private static void checkLength(String what, String text, int maxBytes) {
        if (text.getBytes(StandardCharsets.UTF_8).length > maxBytes) {
            throw Refusal.malformed("A " + what + " must not be longer than " + maxBytes + " bytes.");
        }
    }
}
