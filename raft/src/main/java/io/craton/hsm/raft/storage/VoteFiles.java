package io.craton.hsm.raft.storage;

import io.craton.hsm.core.codec.Checksummed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A group's metadata files. Ratis 3.3.1 gives them no checksum, and replaces them with empty files if the disk is full.
 *
 * <ul>
 * <li>{@code raft-meta} has the term and the vote. This class writes it in place of Ratis.
 * <li>{@code raft-meta.conf} has the members. Only Ratis can write it while it runs, so this class keeps a copy in
 * {@code members}, and restores it from there at the start.
 * <li>{@code raft-meta.bootstrap} repeats the members that the node gave Ratis at its last start. Ratis would refuse to
 * start if it is empty or the members have been corrected, so this class deletes it.
 * </ul>
 *
 * <p>Each method takes the group's {@code current} directory, which need not exist for reading.
 */
public final class VoteFiles {
    private static final String VOTE = "raft-meta";
    private static final String RATIS_MEMBERS = "raft-meta.conf";
    private static final String RATIS_FIRST_MEMBERS = "raft-meta.bootstrap";
    private static final String MEMBERS = "members";

    private static final Logger LOG = LoggerFactory.getLogger(VoteFiles.class);

    private VoteFiles() {}

    /**
     * Stores the term and the vote durably. After a failure, the file is unchanged.
     *
     * @param votedFor the name of a node, or an empty string
     */
    public static void writeVote(Path directory, long term, String votedFor) throws IOException {
        String content = "term=" + term + "\nvotedFor=" + votedFor + "\n";
        Disk.REAL.replace(directory.resolve(VOTE), Checksummed.wrap(content.getBytes(StandardCharsets.UTF_8)));
    }

    /** Stores a configuration entry durably. After a failure, the file is unchanged. */
    static void writeMembers(Path directory, LogEntryProto members) throws IOException {
        Disk.REAL.replace(directory.resolve(MEMBERS), Checksummed.wrap(members.toByteArray()));
    }

    /**
     * Checks the files and restores {@code raft-meta.conf}. Call before Ratis reads them.
     *
     * @throws DamagedException names the file and the damage
     */
    public static void prepare(Path directory) throws IOException {
        check(directory);
        Files.deleteIfExists(directory.resolve(RATIS_FIRST_MEMBERS));
        Path file = directory.resolve(RATIS_MEMBERS);
        Optional<byte[]> members = recordedMembers(directory);
        if (members.isEmpty()) {
            // The first configuration was never applied, so the log still has it.
            if (Files.exists(file) && parse(Disk.read(file)).isEmpty()) {
                Files.delete(file);
            }
        } else if (!Files.exists(file) || !Arrays.equals(Disk.read(file), members.get())) {
            LOG.info("restoring {} from its copy", file);
            Disk.REAL.replace(file, members.get());
        }
    }

    /**
     * Changes nothing, so the replica may be running. A replica that has lost its vote could vote twice.
     *
     * @throws DamagedException names the file and the damage
     */
    static void check(Path directory) throws IOException {
        Path vote = directory.resolve(VOTE);
        if (Files.exists(vote)) {
            if (!isVote(Disk.read(vote))) {
                throw new DamagedException("the file " + vote + " does not contain the term and the vote");
            }
        } else if (!Disk.entries(directory).stream().allMatch(file -> file.endsWith(VOTE + ".tmp"))) {
            throw new DamagedException("the file " + vote + " is missing, although a log exists");
        }
        requireIntactMembers(directory);
    }

    /** Ratis writes the first vote of a new replica itself. Its file begins with a comment and has no checksum. */
    private static boolean isVote(byte[] stored) throws IOException {
        if (stored.length == 0 || stored[0] != '#') {
            return Checksummed.unwrap(stored).isPresent();
        }
        Properties vote = new Properties();
        try {
            vote.load(new ByteArrayInputStream(stored));
        } catch (IllegalArgumentException e) {
            return false;
        }
        return vote.getProperty("term", "").matches("[0-9]{1,18}") && vote.getProperty("votedFor") != null;
    }

    private static void requireIntactMembers(Path directory) throws IOException {
        recordedMembers(directory);
    }

    private static Optional<byte[]> recordedMembers(Path directory) throws IOException {
        Path file = directory.resolve(MEMBERS);
        return Files.exists(file)
                ? Optional.of(Checksummed.unwrap(Disk.read(file))
                        .orElseThrow(() -> new DamagedException("the file " + file + " does not contain the members")))
                : Optional.empty();
    }

    /** The last configuration that the replica has applied; empty if there is none, or its file is damaged. */
    public static Optional<LogEntryProto> members(Path directory) throws IOException {
        try {
            return recordedMembers(directory).flatMap(VoteFiles::parse);
        } catch (DamagedException e) {
            return Optional.empty();
        }
    }

    private static Optional<LogEntryProto> parse(byte[] entry) {
        try {
            return Optional.of(LogEntryProto.parseFrom(entry)).filter(LogEntryProto::hasConfigurationEntry);
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
