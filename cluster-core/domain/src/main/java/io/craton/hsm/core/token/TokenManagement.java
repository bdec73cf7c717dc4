package io.craton.hsm.core.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.token.TokenState.Identity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The decisions with which operators create tokens and change their settings. */
final class TokenManagement {
    private TokenManagement() {}

    /** The events are written together, so a crash never leaves a token without its user PIN, its mode or its device. */
    static Decision<TokenEvent> create(TokenState state, TokenCommand.CreateToken it) {
        if (state.deletion().isPresent()
                || !state.identity().map(Identity::serial).orElse("").equals(it.replaces())) {
            return Decision.refused(Fault.ACTION_PROHIBITED);
        }
        if (state.blockingSessionCount() > 0) {
            return Decision.refused(Fault.SESSION_EXISTS);
        }
        if (!isValid(it.label(), it.minPinBytes())) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        RequestId by = it.cause().request();
        List<TokenEvent> events = new ArrayList<>(List.of(
                new TokenEvent.TokenInitialized(it.cause(), it.label(), it.serial(), it.soPin()),
                new TokenEvent.TokenConfigured(it.label(), it.minPinBytes(), state.policy(), by),
                new TokenEvent.PinSet(it.cause(), Role.USER, it.userPin())));
        it.unattendedKey()
                .ifPresent(key -> events.add(
                        new TokenEvent.UnattendedChanged(it.cause(), new UnattendedChange.Enabled(key), false)));
        // Setting the PIN has recorded a result for the operator's application, which never returns.
        events.add(new TokenEvent.ApplicationEvicted(by.application(), by));
        if (!it.device().equals(state.device())) {
            events.add(new TokenEvent.DeviceLedgerChanged(it.device(), List.of(), List.of()));
        }
        return replacing(state, by, events);
    }

    /** Accepts events that replace the token. The remaining sessions are evicted first, so that their nodes end them. */
    static Decision<TokenEvent> replacing(TokenState state, RequestId by, List<TokenEvent> events) {
        List<TokenEvent> all = new ArrayList<>();
        state.applications().forEach((id, process) -> {
            if (!process.sessions().isEmpty()) {
                all.add(new TokenEvent.ApplicationEvicted(id, by));
            }
        });
        all.addAll(events);
        if (events.getFirst() instanceof TokenEvent.TokenInitialized) {
            all.add(new TokenEvent.Converted(ConversionProgress.DONE, List.of()));
        }
        return new Decision.Accepted<>(List.copyOf(all), Result.NOTHING);
    }

    static Decision<TokenEvent> configure(TokenState state, TokenCommand.ConfigureToken it) {
        if (state.identity().isEmpty()) {
            return Decision.refused(Fault.TOKEN_NOT_INITIALIZED);
        }
        Identity identity = state.identity().get();
        if (!identity.serial().equals(it.serial())) {
            return Decision.refused(Fault.ACTION_PROHIBITED);
        }
        String label = it.label().isEmpty() ? identity.label() : it.label();
        int minPinBytes = it.minPinBytes() == 0 ? identity.minPinBytes() : it.minPinBytes();
        if (!isValid(label, minPinBytes)) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        TokenPolicy policy = identity.policy().after(it.policy());
        return identity.with(label, minPinBytes, policy).equals(identity)
                ? Decision.unchanged()
                : Decision.accepted(
                        new TokenEvent.TokenConfigured(label, minPinBytes, policy, it.by()), Result.NOTHING);
    }

    static boolean isValid(String label, int minPinBytes) {
        return label.getBytes(StandardCharsets.UTF_8).length <= TokenLimits.MAX_LABEL_BYTES
                && (minPinBytes == 0
                        || (minPinBytes >= TokenLimits.MIN_PIN_BYTES && minPinBytes <= TokenLimits.MAX_MIN_PIN_BYTES));
    }
}
