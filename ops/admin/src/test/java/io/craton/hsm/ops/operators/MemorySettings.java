package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.OperatorSettingsCodec;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The replicated operator settings in memory. Every change passes through the persisted format. */
public final class MemorySettings implements SettingsStore {
    public volatile boolean upgraded = true;
    public volatile boolean hasMajority = true;
    /** While set, the local replica stays at these settings. */
    public volatile @Nullable OperatorSettings lagging;

    private OperatorSettings settings = OperatorSettings.BLANK;

    @Override
    public synchronized Optional<OperatorSettings> recent() {
        if (!hasMajority) {
            throw new OperatorStateUnavailableException("no majority of nodes answers", new IllegalStateException());
        }
        return Optional.of(Objects.requireNonNullElse(lagging, settings)).filter(_ -> upgraded);
    }

    @Override
    public synchronized OperatorSettings latest() {
        return recent().map(_ -> settings).orElseThrow();
    }

    @Override
    public synchronized OperatorSettings change(UnaryOperator<OperatorSettings> edit) {
        settings = OperatorSettingsCodec.decode(OperatorSettingsCodec.encode(edit.apply(latest())));
        return settings;
    }
}
