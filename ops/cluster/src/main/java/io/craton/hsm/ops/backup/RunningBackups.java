package io.craton.hsm.ops.backup;

import io.craton.hsm.core.id.SlotId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The progress of the token backups and restores that this node is working on. Thread-safe. */
public final class RunningBackups {
    /** Each step goes through all objects. */
    public enum Step {
        EXAMINING,
        NUMBERING,
        WRITING,
        CHECKING,
        RESTORING
    }

    /** @param done the objects that this step has finished */
    public record Progress(Step step, int done, int objects) {}

    private final Map<SlotId, Progress> bySlot = new ConcurrentHashMap<>();

    /** Shows the progress that {@code work} reports, until it ends. */
    public <T> T run(SlotId slot, Function<Consumer<Progress>, T> work) {
        try {
            return work.apply(progress -> bySlot.put(slot, progress));
        } finally {
            bySlot.remove(slot);
        }
    }

    public Optional<Progress> of(SlotId slot) {
        return Optional.ofNullable(bySlot.get(slot));
    }
}
