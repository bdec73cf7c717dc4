package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.StorageStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageCheckTest {
    @TempDir
    private Path data;

    @Test
    void aRebuildIsAFaultUntilItEndsAndThenAWarningForAWhile() {
        StorageCheck check = new StorageCheck("n1", data);
        Instant end = Instant.EPOCH;

        assertThat(check.ofReplicas(rebuild(Optional.empty()), end))
                .extracting(Finding::kind)
                .containsExactly(AlertKind.STORAGE_FAULT);
        assertThat(check.ofReplicas(rebuild(Optional.of(end)), end))
                .containsExactly(Finding.local(
                        AlertKind.STORAGE_REPAIRED, "n1", "The replica of meta was rebuilt: a bit has flipped."));
        assertThat(check.ofReplicas(rebuild(Optional.of(end)), end.plus(StorageCheck.AFTER_REPAIR)))
                .isEmpty();
    }

    @Test
    void aDamagedSmallFileCountsAsMissingAndIsReported() throws IOException {
        StorageCheck check = new StorageCheck("n1", data);
        CheckedFile file = new CheckedFile(data.resolve("small"));
        file.write(new byte[] {1, 2});
        assertThat(file.read(2)).hasValueSatisfying(it -> assertThat(it).containsExactly(1, 2));
        assertThat(check.ofFiles(Instant.now())).isEmpty();

        Files.write(file.path(), new byte[] {1, 2});

        assertThat(file.read(2)).isEmpty();
        assertThat(check.ofFiles(Instant.now()))
                .singleElement()
                .satisfies(it -> assertThat(it.kind()).isEqualTo(AlertKind.STORAGE_REPAIRED));
    }

    private static StorageStatus rebuild(Optional<Instant> finished) {
        return new StorageStatus(
                List.of(),
                List.of(new StorageStatus.Rebuild(GroupId.META, "a bit has flipped", finished)),
                false,
                new StorageStatus.Scrub(0, 0, Optional.empty()));
    }
}
