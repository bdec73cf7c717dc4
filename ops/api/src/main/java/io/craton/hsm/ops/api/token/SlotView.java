package io.craton.hsm.ops.api.token;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.object.rules.TokenPolicy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A slot and its token.
 *
 * @param answers whether the token's leader responded; if not, {@code token} is absent
 * @param deleted the token for which an empty slot is kept
 */
public record SlotView(
        int slot,
        boolean answers,
        @Nullable Token token,
        @Nullable Deleted deleted) {

    /**
     * A token that operators can bring back.
     *
     * @param contents its objects in words
     * @param applications those that get their grants back with it
     */
    public record Deleted(
            int slot,
            String label,
            String serial,
            String contents,
            List<String> applications,
            Instant deletedAt,
            String deletedBy,
            Instant erasedAt) {}
    /**
     * @param objects token objects, private ones included
     * @param keys the secret and private keys among them
     * @param contents the objects in words, for example "41 keys and 3 other objects"; empty if there are none
     * @param applications processes that use the token
     * @param logins processes that are logged in
     * @param minPinLength of new PINs, in bytes
     * @param unattended whether the cluster keeps its data key
     * @param device absent if the token keeps its keys in software
     */
    public record Token(
            boolean initialized,
            @Nullable String label,
            @Nullable String serial,
            int objects,
            int privateObjects,
            int keys,
            String contents,
            int applications,
            int sessions,
            int readWriteSessions,
            int maxSessions,
            int logins,
            int minPinLength,
            Policy policy,
            Pin userPin,
            Pin soPin,
            SlotGrants grants,
            boolean unattended,
            List<ApplicationPin> applicationPins,
            @Nullable DeviceView device) {
        /** As {@code contents}, but never empty. */
        public String contentsInWords() {
            return objects == 0 ? "no objects" : contents;
        }
    }

    /**
     * @param keyPolicy {@code strict} or {@code compatible}
     * @param allow the token's exemptions
     * @param words both, for people
     * @param keepDeletedDays for how long operators can bring back what is deleted; 0 if it is erased at once
     */
    public record Policy(String keyPolicy, List<String> allow, String words, int keepDeletedDays) {
        public String retentionInWords() {
            return keepDeletedDays == 0 ? "erased at once" : "kept for " + Wording.count(keepDeletedDays, "day");
        }

        /** Whether the deletion of the token can be undone, as a sentence. */
        public String undoingInWords() {
            return keepDeletedDays == 0
                    ? "This cannot be undone."
                    : "A token that has objects can be undeleted for " + Wording.count(keepDeletedDays, "day") + ".";
        }

        public static Policy of(TokenPolicy policy) {
            return new Policy(
                    policy.keyPolicy().word(), policy.exemptionWords(), policy.words(), policy.keepDeletedDays());
        }
    }

    /**
     * The PIN that replaces the user PIN for one application.
     *
     * @param failures failed attempts since the last successful login
     * @param words the state, for people
     */
    public record ApplicationPin(String application, boolean revoked, boolean locked, int failures, String words) {}

    /**
     * @param failures failed attempts since the last successful login
     * @param locked for everyone, until an operator unlocks it
     * @param attemptsLeft until it is locked for everyone; absent if the PIN is not set
     * @param owners the applications and operators with failed attempts since their last successful login
     * @param words the state, for people
     */
    public record Pin(
            boolean set,
            int failures,
            boolean locked,
            @Nullable Integer attemptsLeft,
            List<PinOwner> owners,
            String words) {}

    /**
     * @param attemptsLeft 0 if the PIN is locked for this owner
     * @param delayMillis the time until the owner's next attempt is checked
     */
    public record PinOwner(String name, int failures, int attemptsLeft, long delayMillis) {}

    /** Whether the slot is known to have a token. */
    @JsonIgnore
    public boolean isUnattended() {
        return token != null && token.unattended();
    }

    public boolean hasToken() {
        return token != null && token.initialized();
    }

    /** Empty if the slot has no token, or does not answer. */
    public String label() {
        return token == null || token.label() == null ? "" : token.label();
    }

    public static SlotView silent(int slot) {
        return new SlotView(slot, false, null, null);
    }
}
