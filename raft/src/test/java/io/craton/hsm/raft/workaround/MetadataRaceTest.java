package io.craton.hsm.raft.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.RaftStartException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class MetadataRaceTest {
    @Test
    void startsAgainOnlyWhenMetadataWasReplacedTwiceAtOnce() {
        assertThat(MetadataRace.isCauseOf(
                        failure(new NoSuchFileException("data/log/group/current/raft-meta.conf.tmp"))))
                .isTrue();
        assertThat(MetadataRace.isCauseOf(failure(new NoSuchFileException("data/log/group/current/raft-meta"))))
                .isFalse();
        assertThat(MetadataRace.isCauseOf(failure(new IOException("raft-meta.conf.tmp"))))
                .isFalse();
    }

    private static RaftStartException failure(IOException cause) {
        return new RaftStartException("cannot start", new IOException("g1 does not start", cause));
    }
}
