package io.craton.hsm.ops.operators;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.OperatorSettings.Replaced;
import io.craton.hsm.auth.settings.OperatorSettingsCodec;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.members.AgreedJournal;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** The operator settings as the cluster agrees on them. Thread-safe. */
public final class AgreedSettings implements SettingsStore {
    public static final AgreedKind<OperatorSettings, Replaced> KIND = new AgreedKind<>(
            8,
            "operator-settings",
            OperatorSettings.BLANK,
            (_, event) -> event.settings(),
            new PersistedType<>(
                    "operator-settings.state",
                    OperatorSettings.class,
                    OperatorSettingsCodec::encode,
                    OperatorSettingsCodec::decode),
            new PersistedType<>(
                    "operator-settings.event",
                    Replaced.class,
                    event -> OperatorSettingsCodec.encode(event.settings()),
                    bytes -> new Replaced(OperatorSettingsCodec.decode(bytes))));

    /** Longer than a failover takes. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(8);

    /** Short, because a request waits for it. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    private final AgreedState<OperatorSettings, Replaced> state;

    public AgreedSettings(AgreedStates agreed) {
        this.state = agreed.state(KIND);
    }

    @Override
    public OperatorSettings recent() {
        try {
            return state.follow(READ_TIMEOUT);
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public OperatorSettings latest() {
        try {
            return state.refresh(CHANGE_TIMEOUT);
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public OperatorSettings change(UnaryOperator<OperatorSettings> edit) {
        // An edit that throws must have seen the latest settings, not those that this node read last.
        latest();
        try {
            return state.change(CHANGE_TIMEOUT, now -> {
                OperatorSettings next = edit.apply(now);
                return new AgreedState.Change<>(next.equals(now) ? List.of() : List.of(new Replaced(next)), next);
            });
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public OperatorSettings fence() {
        try {
            return state.fence(CHANGE_TIMEOUT, Replaced::new);
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Describes how the providers' secrets are sealed again when the cluster key is replaced. */
    public static AgreedJournal<OperatorSettings, Replaced> journal(AgreedStates agreed, ClusterKey key) {
        ProviderSecrets secrets = new ProviderSecrets(key);
        return new AgreedJournal<>(agreed.state(KIND), KIND, secrets::reseal, Replaced::new);
    }
}
