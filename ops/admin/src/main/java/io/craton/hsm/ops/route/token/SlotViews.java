package io.craton.hsm.ops.route.token;

import static io.craton.hsm.core.Wording.count;

import io.craton.hsm.actors.view.DeletedToken;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.actors.view.TokenDetails.PinStatus;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenDeletion;
import io.craton.hsm.ops.api.token.SlotGrants;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.SlotView.ApplicationPin;
import io.craton.hsm.ops.api.token.SlotView.Pin;
import io.craton.hsm.ops.api.token.SlotView.PinOwner;
import io.craton.hsm.ops.api.token.SlotView.Token;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Describes tokens for the API. */
final class SlotViews {
    private SlotViews() {}

    static SlotView of(
            TokenDetails details,
            SlotGrants grants,
            Function<OwnerId, String> names,
            DeviceViews devices,
            SlotView.@Nullable Deleted deleted) {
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
                        SlotView.Policy.of(view.policy()),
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
                                .toList(),
                        view.device().map(devices::of).orElse(null)),
                deleted);
    }

    static SlotView.Deleted of(SlotId slot, DeletedToken token, List<String> applications) {
        TokenDeletion deletion = token.deletion();
        return new SlotView.Deleted(
                slot.value(),
                token.label(),
                token.serial(),
                contents(token),
                applications,
                Instant.ofEpochMilli(deletion.by().atMillis()),
                deletion.by().user().name(),
                Instant.ofEpochMilli(deletion.eraseMillis()));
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

    static String contents(DeletedToken token) {
        return token.objects() == 0 ? "only deleted keys" : contents(token.objects(), token.keys());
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
}
