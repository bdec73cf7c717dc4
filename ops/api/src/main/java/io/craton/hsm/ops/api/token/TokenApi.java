package io.craton.hsm.ops.api.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.Pin;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations on tokens and their PINs. All but the lists and {@link #CREATE} have the path variable {@code token}. */
public final class TokenApi {

    public static final Endpoint<Empty, Slots> LIST =
            new Endpoint<>(AdminOperation.TOKEN_LIST, Empty.class, Slots.class);
    public static final Endpoint<Empty, StatefulSigningView> STATEFUL_SIGNING =
            new Endpoint<>(AdminOperation.TOKEN_STATEFUL_SIGNING_SHOW, Empty.class, StatefulSigningView.class);
    public static final Endpoint<StatefulSigningRequest, StatefulSigningView> SET_STATEFUL_SIGNING = new Endpoint<>(
            AdminOperation.TOKEN_STATEFUL_SIGNING_SET, StatefulSigningRequest.class, StatefulSigningView.class);
    public static final Endpoint<Empty, SlotView> SHOW =
            new Endpoint<>(AdminOperation.TOKEN_SHOW, Empty.class, SlotView.class);
    public static final Endpoint<CreateRequest, TokenChanged> CREATE =
            new Endpoint<>(AdminOperation.TOKEN_CREATE, CreateRequest.class, TokenChanged.class);
    public static final Endpoint<InitRequest, Empty> INIT =
            new Endpoint<>(AdminOperation.TOKEN_INIT, InitRequest.class, Empty.class);
    public static final Endpoint<ForceInitRequest, TokenChanged> FORCE_INIT =
            new Endpoint<>(AdminOperation.TOKEN_FORCE_INIT, ForceInitRequest.class, TokenChanged.class);
    public static final Endpoint<RenameRequest, TokenChanged> RENAME =
            new Endpoint<>(AdminOperation.TOKEN_RENAME, RenameRequest.class, TokenChanged.class);
    public static final Endpoint<PolicyRequest, TokenChanged> SET_POLICY =
            new Endpoint<>(AdminOperation.TOKEN_SET_POLICY, PolicyRequest.class, TokenChanged.class);
    public static final Endpoint<BlankRequest, Empty> DESTROY =
            new Endpoint<>(AdminOperation.TOKEN_DESTROY, BlankRequest.class, Empty.class);
    public static final Endpoint<Empty, DeletedTokens> LIST_DELETED =
            new Endpoint<>(AdminOperation.TOKEN_LIST_DELETED, Empty.class, DeletedTokens.class);
    public static final Endpoint<UndeleteRequest, TokenChanged> UNDELETE =
            new Endpoint<>(AdminOperation.TOKEN_UNDELETE, UndeleteRequest.class, TokenChanged.class);
    public static final Endpoint<BlankRequest, TokenChanged> PURGE =
            new Endpoint<>(AdminOperation.TOKEN_PURGE, BlankRequest.class, TokenChanged.class);
    public static final Endpoint<UserPinRequest, Empty> RESET_PIN =
            new Endpoint<>(AdminOperation.PIN_RESET, UserPinRequest.class, Empty.class);
    public static final Endpoint<SoPinRequest, Empty> CHANGE_SO_PIN =
            new Endpoint<>(AdminOperation.PIN_CHANGE_SO, SoPinRequest.class, Empty.class);
    public static final Endpoint<RetentionRequest, TokenChanged> SET_RETENTION =
            new Endpoint<>(AdminOperation.TOKEN_SET_RETENTION, RetentionRequest.class, TokenChanged.class);
    public static final Endpoint<PinPolicyRequest, TokenChanged> SET_PIN_POLICY =
            new Endpoint<>(AdminOperation.PIN_SET_POLICY, PinPolicyRequest.class, TokenChanged.class);
    public static final Endpoint<UnlockRequest, Empty> UNLOCK_PIN =
            new Endpoint<>(AdminOperation.PIN_UNLOCK, UnlockRequest.class, Empty.class);

    public record Slots(List<SlotView> slots) {}

    /** @param complete false if some slots did not answer */
    public record DeletedTokens(List<SlotView.Deleted> tokens, boolean complete) {}

    /**
     * @param serial the token's serial number, as a confirmation
     * @param label by default the former one
     */
    public record UndeleteRequest(String serial, @Nullable String label) implements AuditedRequest {}

    public record InitRequest(String label, Pin soPin) implements AuditedRequest {}

    public record UserPinRequest(Pin soPin, Pin newPin) {}

    /** @param soPin the current one */
    public record SoPinRequest(Pin soPin, Pin newPin) {}

    /**
     * @param slot by default the first empty one
     * @param minPinLength in bytes; applies to these PINs too
     * @param device the device that keeps its keys; by default they are kept in software
     * @param unattended true by default; false for a token whose keys only a PIN opens
     */
    public record CreateRequest(
            String label,
            Pin soPin,
            Pin userPin,
            @Nullable Integer slot,
            @Nullable Integer minPinLength,
            @Nullable String device,
            @Nullable Boolean unattended)
            implements AuditedRequest {
        public boolean wantsUnattended() {
            return !Boolean.FALSE.equals(unattended);
        }
    }

    /** @param serial the token's serial number, as a confirmation */
    public record ForceInitRequest(String serial, Pin soPin, Pin userPin) implements AuditedRequest {}

    public record RenameRequest(String label) implements AuditedRequest {}

    /**
     * Changes only what it names.
     *
     * @param keyPolicy {@code strict} or {@code compatible}
     * @param allow exemptions from the policy, such as {@code weak-rsa}
     * @param forbid the same
     */
    public record PolicyRequest(
            @Nullable String keyPolicy,
            @Nullable List<String> allow,
            @Nullable List<String> forbid) implements AuditedRequest {
        /** @throws IllegalArgumentException with a message for the operator */
        public TokenPolicy.Change change() {
            TokenPolicy.Change change = new TokenPolicy.Change(
                    Optional.ofNullable(keyPolicy)
                            .map(word -> KeyPolicy.named(word)
                                    .orElseThrow(() -> new IllegalArgumentException(
                                            "The key policy must be strict or compatible."))),
                    exemptions(allow),
                    exemptions(forbid));
            if (change.allow().stream().anyMatch(change.forbid()::contains)) {
                throw new IllegalArgumentException("An exemption cannot be both allowed and forbidden.");
            }
            return change;
        }

        private static List<Exemption> exemptions(@Nullable List<String> words) {
            return Objects.requireNonNullElse(words, List.<String>of()).stream()
                    .map(word -> Exemption.named(word)
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "An exemption must be one of: " + String.join(", ", Exemption.words()) + ".")))
                    .distinct()
                    .toList();
        }
    }

    /** @param days for how long operators can bring back what is deleted from now on; 0 to erase it at once */
    public record RetentionRequest(Integer days) implements AuditedRequest {}

    /** @param minPinLength in bytes */
    public record PinPolicyRequest(Integer minPinLength) implements AuditedRequest {}

    /** @param words the result, for people */
    public record TokenChanged(int slot, String label, String words) implements AuditedResponse, HasMessage {}

    /** @param pin {@code user} or {@code security-officer} */
    public record UnlockRequest(String pin) implements AuditedRequest {}

    /** @param serial the token's serial number, as a confirmation */
    public record BlankRequest(String serial) implements AuditedRequest {}

    /** @param acceptRisk must be true to turn it on; without it, the refusal states the risk */
    public record StatefulSigningRequest(
            Boolean enabled, @Nullable Boolean acceptRisk) implements AuditedRequest {}

    public record StatefulSigningView(boolean enabled, String risk, String words) implements HasMessage {}

    private TokenApi() {}
}
