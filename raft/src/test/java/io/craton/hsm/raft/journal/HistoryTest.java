package io.craton.hsm.raft.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.table.PinnedHistory;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.journal.Plugins.Word;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading the history of an actor from the local replica. */
class HistoryTest {
    private static final String ID = PersistenceIds.roaming(new GroupId(1), "history");

    @TempDir
    private Path directory;

    @Test
    void hasTheLatestSnapshotAndTheEventsAfterIt() {
        ActorSystem system = Plugins.embedded(directory);
        JournalRouter router = JournalRouter.get(system);
        Plugins plugins = new Plugins(system);
        assertThat(history(router)).isEmpty();
        write(plugins, 1, "one");
        write(plugins, 2, "two");
        assertThat(history(router)).containsExactly(new Word("one"), new Word("two"));
        plugins.save(Plugins.at(ID, 1), new Word("state at one"));
        plugins.save(Plugins.at(ID, 2), new Word("state at two"));
        write(plugins, 3, "three");
        assertThat(history(router)).containsExactly(new Word("state at two"), new Word("three"));
        Plugins.end(system);
    }

    private static List<Object> history(JournalRouter router) {
        try (PinnedHistory pinned = router.pin(ID)) {
            return pinned.history();
        }
    }

    private static void write(Plugins plugins, long number, String word) {
        plugins.write(Plugins.atomic(Plugins.event(ID, number, "writer", new Word(word))));
    }
}
