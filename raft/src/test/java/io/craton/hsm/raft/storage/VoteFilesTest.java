package io.craton.hsm.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoteFilesTest {
    @TempDir
    private Path directory;

    @Test
    void acceptsANewNodeAndOneWithAStoredVote() throws IOException {
        assertAccepted(directory.resolve("none"));
        assertAccepted(directory);
        write("raft-meta", "#\nterm=7\nvotedFor=n2\n");
        write("raft-meta.conf", "x");
        write("log_inprogress_0", "");
        assertAccepted(directory);
    }

    @Test
    void refusesANodeThatMayHaveForgottenItsVote() throws IOException {
        write("raft-meta", "");
        assertDamaged("raft-meta does not contain the term");
        write("raft-meta", "votedFor=n2\n");
        assertDamaged("raft-meta does not contain the term");
        write("raft-meta", "term=7\n");
        assertDamaged("raft-meta does not contain the term");
        Files.write(directory.resolve("raft-meta"), new byte[] {(byte) 0xc3, (byte) 0x28, 0, 1});
        assertDamaged("raft-meta does not contain the term");
        write("raft-meta", "term=many\nvotedFor=n2\n");
        assertDamaged("raft-meta does not contain the term");
        write("raft-meta", "term=\\u00zz\n");
        assertDamaged("raft-meta does not contain the term");
        Files.delete(directory.resolve("raft-meta"));
        write("log_inprogress_0", "");
        assertDamaged("is missing, although a log exists");
    }

    @Test
    void findsEveryFlippedBitAndEveryTruncationOfAVote() throws IOException {
        VoteFiles.writeVote(directory, 17, "n2");
        assertAccepted(directory);
        Path file = directory.resolve("raft-meta");
        byte[] intact = Files.readAllBytes(file);
        for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
            byte[] wrong = intact.clone();
            wrong[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            Files.write(file, wrong);
            assertDamaged("does not contain the term");
            Files.write(file, Arrays.copyOf(intact, bit / Byte.SIZE));
            assertDamaged("does not contain the term");
        }
    }

    @Test
    void restoresTheMembersThatRatisHasLost() throws IOException {
        LogEntryProto members = LogEntryProto.newBuilder()
                .setIndex(4)
                .setConfigurationEntry(RaftConfigurationProto.getDefaultInstance())
                .build();
        VoteFiles.writeVote(directory, 7, "");
        VoteFiles.writeMembers(directory, members);
        write("raft-meta.conf", "");

        VoteFiles.prepare(directory);

        assertThat(directory.resolve("raft-meta.conf")).hasBinaryContent(members.toByteArray());
        write("members", "x");
        assertDamaged("does not contain the members");
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content);
    }

    private static void assertAccepted(Path directory) {
        assertThatCode(() -> VoteFiles.check(directory)).doesNotThrowAnyException();
    }

    private void assertDamaged(String part) {
        assertThatThrownBy(() -> VoteFiles.check(directory))
                .isInstanceOf(DamagedException.class)
                .hasMessageContaining(directory.toString())
                .hasMessageContaining(part);
    }
}
