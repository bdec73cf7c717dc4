package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.view.OperationUse;
import java.util.List;
import java.util.Optional;

/**
 * A node's own report of its current state. Contains nothing from inside a token.
 *
 * @param run a random number, which changes whenever the node opens its data again
 * @param uptimeSeconds since its process started
 * @param serving whether it answers PKCS#11 requests
 * @param draining whether it has been told to give up leadership
 * @param certificates the certificates that it presents
 * @param counters the counters of its gateway and its KMS listener
 * @param operations usage statistics since it started serving
 * @param gateway its address for remote applications, as {@code tls://host:port}; empty if it has none
 * @param kmsUrl the URL of its KMS listener; empty if it has none
 * @param kmipAddress {@code host:port} of its KMIP listener; empty if it has none
 */
public record NodeDescription(
        String node,
        String version,
        Levels levels,
        long run,
        long uptimeSeconds,
        boolean serving,
        boolean draining,
        List<Group> groups,
        List<Certificate> certificates,
        List<Backend> backends,
        List<Counter> counters,
        List<OperationUse> operations,
        Optional<String> gateway,
        Optional<String> kmsUrl,
        Optional<String> kmipAddress,
        CryptoStatus crypto,
        List<NodeDevice> devices) {
    public NodeDescription {
        groups = List.copyOf(groups);
        certificates = List.copyOf(certificates);
        backends = List.copyOf(backends);
        counters = List.copyOf(counters);
        operations = List.copyOf(operations);
        devices = List.copyOf(devices);
    }

    /** Whether any of its replicas started empty and does not yet vote or count towards a majority. */
    public boolean recovering() {
        return groups.stream().anyMatch(group -> group.role() == Role.RECOVERING);
    }

    /** Describes a node without usage statistics or addresses for remote applications. */
    public NodeDescription(
            String node,
            String version,
            Levels levels,
            long uptimeSeconds,
            boolean serving,
            boolean draining,
            List<Group> groups,
            List<Certificate> certificates,
            List<Backend> backends,
            List<Counter> counters) {
        this(
                node,
                version,
                levels,
                0,
                uptimeSeconds,
                serving,
                draining,
                groups,
                certificates,
                backends,
                counters,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new CryptoStatus(false, ""),
                List.of());
    }

    /**
     * Feature levels.
     *
     * @param build the level that the node's build supports
     * @param cluster the level that the cluster has agreed on, or 0 if the node does not know it yet
     */
    public record Levels(int build, int cluster) {}

    /** @param integrity the result of checking the program's files at the start, in a few words */
    public record CryptoStatus(boolean approvedMode, String integrity) {}

    /**
     * One Raft group as the node's replica sees it.
     *
     * @param committedIndex last log index known to be on a majority, -1 if none
     * @param appliedIndex last log index applied here, -1 if none
     * @param alive false if the replica has stopped
     * @param members sorted by name; empty unless this node is the leader, and for {@code meta} until the leader has
     *     read which nodes are leaving
     * @param formerKeys empty unless a former cluster key is being retired and this node has checked for it
     */
    public record Group(
            String name,
            Role role,
            long term,
            Optional<String> leader,
            long committedIndex,
            long appliedIndex,
            boolean alive,
            List<Member> members,
            Optional<FormerKeys> formerKeys) {
        public Group {
            members = List.copyOf(members);
        }

        /** Describes a group while no former cluster key is being retired. */
        public Group(
                String name,
                Role role,
                long term,
                Optional<String> leader,
                long committedIndex,
                long appliedIndex,
                boolean alive,
                List<Member> members) {
            this(name, role, term, leader, committedIndex, appliedIndex, alive, members, Optional.empty());
        }

        /** Describes a group that this node does not lead. */
        public Group(
                String name,
                Role role,
                long term,
                Optional<String> leader,
                long committedIndex,
                long appliedIndex,
                boolean alive) {
            this(name, role, term, leader, committedIndex, appliedIndex, alive, List.of());
        }
    }

    /**
     * The data still sealed under a former cluster key, in one group on one node.
     *
     * @param records actor events and snapshots, and sealed items in the states that this node is responsible for
     * @param snapshots replica snapshots that may contain such records
     * @param logEntries log entries up to the last one that contains such a record
     */
    public record FormerKeys(long records, long snapshots, long logEntries) {
        public boolean isNothing() {
            return records == 0 && snapshots == 0 && logEntries == 0;
        }
    }

    /**
     * A member of a group, as its leader sees it.
     *
     * @param voter false while the member is being added
     * @param lagEntries entries of the leader's log that the member is not known to have
     * @param lastContactMillis time since its last response; 0 for the leader, -1 if it has not responded to this
     *     leader
     */
    public record Member(String name, boolean voter, MemberStatus stay, long lagEntries, long lastContactMillis) {}

    /** Whether a member is being removed. Reported only for the members of {@code meta}. */
    public enum MemberStatus {
        STAYS,
        LEAVES,
        /** Leaves even if the remaining nodes cannot tolerate a failure. */
        LEAVES_BY_FORCE
    }

    /** A replica's role in its group. */
    public enum Role {
        LEADER,
        /** Is the leader, but has not yet applied all entries of earlier terms. */
        LEADER_NOT_READY,
        FOLLOWER,
        CANDIDATE,
        /**
         * Started empty, for example after a disk loss. Receives the log, but does not yet vote or count towards a
         * majority.
         */
        RECOVERING,
        OTHER,
        /** Has damaged files. Still votes, but hands over any leadership, and waits to be rebuilt. */
        DAMAGED
    }

    /**
     * A certificate in use.
     *
     * @param use its purpose, for example {@code node} or {@code admin}
     * @param serial hexadecimal
     * @param fingerprint SHA-256 of the certificate, hexadecimal
     * @param notAfterMillis the end of its validity, since the epoch
     * @param loadedMillis when it was loaded, since the epoch
     * @param refused present if the files on disk have been replaced with unusable ones
     */
    public record Certificate(
            String use,
            String subject,
            String issuer,
            String serial,
            String fingerprint,
            long notAfterMillis,
            long loadedMillis,
            Optional<RefusedFiles> refused) {}

    /**
     * Replacement files that could not be loaded.
     *
     * @param atMillis the time of the last attempt, since the epoch
     * @param reason one line that names the file
     */
    public record RefusedFiles(long atMillis, String reason) {}

    /**
     * A cryptographic backend and its self-tests.
     *
     * @param version empty if it could not be loaded
     * @param usable whether it passed and operations are routed to it
     * @param detail one line saying that it passed, or why it is not used
     * @param testedMillis when its tests began, since the epoch
     * @param tests in the order they ran; empty if it could not be loaded
     */
    public record Backend(
            String name, String version, boolean usable, String detail, long testedMillis, List<SelfTest> tests) {
        public Backend {
            tests = List.copyOf(tests);
        }
    }

    /**
     * One known-answer test of a backend.
     *
     * @param source where the expected answer is published
     */
    public record SelfTest(String name, String source, boolean passed, long micros) {}

    /**
     * A counter or a gauge.
     *
     * @param labels the label values of one series, in the order of its metric
     */
    public record Counter(String name, List<String> labels, long value) {
        public Counter(String name, long value) {
            this(name, List.of(), value);
        }
    }
}
