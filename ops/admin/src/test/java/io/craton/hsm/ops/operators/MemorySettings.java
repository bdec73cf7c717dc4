package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.OperatorSettingsCodec;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The replicated operator settings in memory. Every change passes through the persisted format. */
public final class MemorySettings implements SettingsStore {
    public volatile boolean hasMajority = true;
    /** While set, the local replica stays at these settings. */
    public volatile @Nullable OperatorSettings lagging;

    /** Runs once, after the next change has been decided and before it is committed. */
    public volatile Runnable beforeCommit = () -> {};

    private OperatorSettings settings = OperatorSettings.BLANK;
    private long version;

    @Override
    public synchronized OperatorSettings recent() {
        if (!hasMajority) {
            throw new OperatorStateUnavailableException("no majority of nodes answers", new IllegalStateException());
        }
        return Objects.requireNonNullElse(lagging, settings);
    }

    @Override
    public synchronized OperatorSettings latest() {
        var _ = recent();
        return settings;
    }

    @Override
    public synchronized OperatorSettings fence() {
        version++;
        return latest();
    }

    @Override
    public synchronized OperatorSettings change(UnaryOperator<OperatorSettings> edit) {
        long base = version;
        OperatorSettings next = edit.apply(latest());
        Runnable rival = beforeCommit;
        beforeCommit = () -> {};
        rival.run();
        if (version != base) {
            return change(edit);
        }
        version++;
        settings = OperatorSettingsCodec.decode(OperatorSettingsCodec.encode(next));
        return settings;
    }
}
