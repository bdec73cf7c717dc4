package io.craton.hsm.ops.api.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.ops.api.Done;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.ResultOnRecord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations on tokens and their PINs. All but {@link #LIST} and {@link #CREATE} have the path variable {@code token}. */
public final class TokenApi {

    public static final Endpoint<Nothing, Slots> LIST =
            new Endpoint<>(AdminOperation.TOKEN_LIST, Nothing.class, Slots.class);
    public static final Endpoint<Nothing, StatefulSigningView> STATEFUL_SIGNING =
            new Endpoint<>(AdminOperation.TOKEN_STATEFUL_SIGNING_SHOW, Nothing.class, StatefulSigningView.class);
    public static final Endpoint<StatefulSigningRequest, StatefulSigningView> SET_STATEFUL_SIGNING = new Endpoint<>(
            AdminOperation.TOKEN_STATEFUL_SIGNING_SET, StatefulSigningRequest.class, StatefulSigningView.class);
    public static final Endpoint<Nothing, SlotView> SHOW =
            new Endpoint<>(AdminOperation.TOKEN_SHOW, Nothing.class, SlotView.class);
    public static final Endpoint<CreateRequest, TokenChanged> CREATE =
            new Endpoint<>(AdminOperation.TOKEN_CREATE, CreateRequest.class, TokenChanged.class);
    public static final Endpoint<InitRequest, Done> INIT =
            new Endpoint<>(AdminOperation.TOKEN_INIT, InitRequest.class, Done.class);
    public static final Endpoint<ForceInitRequest, TokenChanged> FORCE_INIT =
            new Endpoint<>(AdminOperation.TOKEN_FORCE_INIT, ForceInitRequest.class, TokenChanged.class);
    public static final Endpoint<RenameRequest, TokenChanged> RENAME =
            new Endpoint<>(AdminOperation.TOKEN_RENAME, RenameRequest.class, TokenChanged.class);
    public static final Endpoint<PolicyRequest, TokenChanged> SET_POLICY =
            new Endpoint<>(AdminOperation.TOKEN_SET_POLICY, PolicyRequest.class, TokenChanged.class);
    public static final Endpoint<BlankRequest, Done> DESTROY =
            new Endpoint<>(AdminOperation.TOKEN_DESTROY, BlankRequest.class, Done.class);
    public static final Endpoint<UserPinRequest, Done> RESET_PIN =
            new Endpoint<>(AdminOperation.PIN_RESET, UserPinRequest.class, Done.class);
    public static final Endpoint<SoPinRequest, Done> CHANGE_SO_PIN =
            new Endpoint<>(AdminOperation.PIN_CHANGE_SO, SoPinRequest.class, Done.class);
    public static final Endpoint<PinPolicyRequest, TokenChanged> SET_PIN_POLICY =
            new Endpoint<>(AdminOperation.PIN_SET_POLICY, PinPolicyRequest.class, TokenChanged.class);
    public static final Endpoint<UnlockRequest, Done> UNLOCK_PIN =
            new Endpoint<>(AdminOperation.PIN_UNLOCK, UnlockRequest.class, Done.class);

    public record Slots(List<SlotView> slots) {}

    public record InitRequest(String label, Pin soPin) implements OnRecord {}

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
            implements OnRecord {
        public boolean wantsUnattended() {
            return !Boolean.FALSE.equals(unattended);
        }
    }

    /** @param serial the token's serial number, as a confirmation */
    public record ForceInitRequest(String serial, Pin soPin, Pin userPin) implements OnRecord {}

    public record RenameRequest(String label) implements OnRecord {}

    /**
     * Changes only what it names.
     *
     * @param keyPolicy {@code strict} or {@code compatible}
     * @param allow the words of {@link Exemption}s
     * @param forbid the same
     */
    public record PolicyRequest(
            @Nullable String keyPolicy,
            @Nullable List<String> allow,
            @Nullable List<String> forbid) implements OnRecord {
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

    /** @param minPinLength in bytes */
    public record PinPolicyRequest(Integer minPinLength) implements OnRecord {}

    /** @param words the result, for people */
    public record TokenChanged(int slot, String label, String words) implements ResultOnRecord {}

    /** @param pin {@code user} or {@code security-officer} */
    public record UnlockRequest(String pin) implements OnRecord {}

    /** @param serial the token's serial number, as a confirmation */
    public record BlankRequest(String serial) implements OnRecord {}

    /** @param acceptRisk must be true to turn it on; without it, the refusal states the risk */
    public record StatefulSigningRequest(
            Boolean enabled, @Nullable Boolean acceptRisk) implements OnRecord {}

    public record StatefulSigningView(boolean enabled, String risk, String words) {}

    private TokenApi() {}
}
