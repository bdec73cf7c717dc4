package io.craton.hsm.ops.route.token;

import static io.craton.hsm.core.Wording.count;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.actors.view.TokenDetails.PinStatus;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.OwnerId;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A slot and its token.
 *
 * @param answers whether the token's leader responded; if not, {@code token} is absent
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SlotView(int slot, boolean answers, @Nullable Token token) {
    /**
     * @param objects token objects, private ones included
     * @param keys the secret and private keys among them
     * @param contents the objects in words, for example "41 keys and 3 other objects"; empty if there are none
     * @param applications processes that use the token
     * @param logins processes that are logged in
     * @param minPinLength of new PINs, in bytes
     * @param unattended whether the cluster keeps its data key
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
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
            Pin userPin,
            Pin soPin,
            SlotGrants grants,
            boolean unattended,
            List<ApplicationPin> applicationPins) {}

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
    @JsonInclude(JsonInclude.Include.NON_NULL)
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

    static SlotView of(TokenDetails details, SlotGrants grants, Function<OwnerId, String> names) {
        TokenDescription description = details.description();
        TokenView view = description.view();
        return new SlotView(
                view.slot().value(),
                true,
                new Token(
                        view.initialized(),
                        view.initialized() ? view.label() : null,
                        view.initialized() ? view.serial() : null,
                        description.objects(),
                        description.privateObjects(),
                        details.keys(),
                        contents(description.objects(), details.keys()),
                        description.applications(),
                        view.sessions(),
                        view.readWriteSessions(),
                        view.maxSessions(),
                        description.logins(),
                        view.minPinBytes(),
                        pin(
                                view.userPinInitialized(),
                                description.userPinFailures(),
                                view.userPin(),
                                details.userPin(),
                                names),
                        pin(view.initialized(), description.soPinFailures(), view.soPin(), details.soPin(), names),
                        grants,
                        details.isUnattended(),
                        details.applicationPins().stream()
                                .map(pin -> applicationPin(pin, names))
                                .sorted(Comparator.comparing(ApplicationPin::application))
                                .toList()));
    }

    private static ApplicationPin applicationPin(
            TokenDetails.ApplicationPinStatus pin, Function<OwnerId, String> names) {
        boolean locked = !pin.isRevoked() && pin.triesLeft() == 0;
        String words;
        if (!names.apply(pin.owner()).equals(pin.application())) {
            words = "unused: its application no longer exists";
        } else if (pin.isRevoked()) {
            words = "revoked";
        } else {
            words = words(pin.failures(), locked, pin.triesLeft(), List.of());
        }
        return new ApplicationPin(pin.application(), pin.isRevoked(), locked, pin.failures(), words);
    }

    private static String contents(int objects, int keys) {
        if (keys == 0) {
            return objects == 0 ? "" : count(objects, "object");
        }
        return count(keys, "key") + (objects == keys ? "" : " and " + count(objects - keys, "other object"));
    }

    private static Pin pin(
            boolean set, int failures, PinStanding standing, PinStatus status, Function<OwnerId, String> names) {
        boolean locked = standing == PinStanding.LOCKED;
        Integer left = set ? status.triesLeft() : null;
        List<PinOwner> owners = status.owners().stream()
                .map(it -> new PinOwner(names.apply(it.owner()), it.failures(), it.triesLeft(), it.delayMillis()))
                .toList();
        return new Pin(
                set,
                failures,
                locked,
                left,
                owners,
                set ? words(failures, locked, status.triesLeft(), owners) : "not set");
    }

    private static String words(int failures, boolean locked, int left, List<PinOwner> owners) {
        if (locked) {
            return "locked until an operator unlocks it";
        }
        String overall = failures == 0 ? "set" : count(failures, "failed attempt") + ", " + left + " left";
        List<String> lockedFor = owners.stream()
                .filter(owner -> owner.attemptsLeft() == 0)
                .map(PinOwner::name)
                .toList();
        return lockedFor.isEmpty() ? overall : overall + "; locked for " + String.join(", ", lockedFor);
    }

    public static SlotView silent(int slot) {
        return new SlotView(slot, false, null);
    }
}
