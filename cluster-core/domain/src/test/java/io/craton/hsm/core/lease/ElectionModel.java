package io.craton.hsm.core.lease;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A Raft group whose log contains only configurations, and whose leaders run {@link TermRound}s. There is no clock:
 * any message may be lost or overtaken, and a deposed leader continues until it hears of a higher term.
 */
final class ElectionModel {
    /** Deliberate bugs. Each must violate an invariant for some seed. */
    enum Mistake {
        /** A request takes the result of the round that is already running. */
        JOINS_A_RUNNING_ROUND,
        /** Every answer counts, whatever its term. */
        ANY_TERM_COUNTS,
        /** The leader counts itself without reading its term, although it has voted for a successor. */
        OWN_TERM_ASSUMED,
        /** A replica that lost its disk reports the term that it has heard since. */
        RECOVERING_REPLICA_ANSWERS,
        /** Learners count like voters. */
        LEARNERS_COUNT,
        /** A round runs although the latest configuration is not committed. */
        UNCOMMITTED_MEMBERS
    }

    private static final int NODES = 5;
    private static final int PARTITION_STEPS = 500;

    /** Compared by identity. */
    private static final class Entry {
        final long term;
        final Set<String> voters;
        final Set<String> holders = new HashSet<>();
        final long step;
        boolean committed;

        Entry(long term, Set<String> voters, long step) {
            this.term = term;
            this.voters = voters;
            this.step = step;
        }
    }

    /** @param latestTerm the highest term that had a leader when the request was made */
    private record Request(long term, long latestTerm, Entry members) {}

    private record Message(Peer from, Peer to, long sentStep, Runnable delivery) {}

    private final Random random;
    private final Set<Mistake> mistakes;
    private final List<Peer> peers;
    private final List<Message> network = new ArrayList<>();
    private final Set<Peer> minority = new HashSet<>();
    private Optional<String> violation = Optional.empty();
    private long step;
    private long latestTerm;
    private long confirmed;
    private long recoveries;
    private long changes;

    ElectionModel(long seed, Set<Mistake> mistakes) {
        this.random = new Random(seed);
        this.mistakes = mistakes;
        Entry first = new Entry(0, Set.of("n0", "n1", "n2"), 0);
        this.peers = IntStream.range(0, NODES)
                .mapToObj(i -> new Peer("n" + i, first))
                .toList();
    }

    /** Returns the first violated invariant. */
    Optional<String> run(int steps) {
        for (step = 1; step <= steps && violation.isEmpty(); step++) {
            Peer peer = peers.get(random.nextInt(NODES));
            int choice = random.nextInt(200);
            if (step % PARTITION_STEPS == 0) {
                partition();
            } else if (choice < 2) {
                peer.loseDisk();
            } else if (choice < 8) {
                peer.stand();
            } else if (choice < 17) {
                peer.append();
            } else if (choice < 30) {
                peer.replicate();
            } else if (choice < 55) {
                peer.request();
            } else {
                deliver();
            }
        }
        return violation;
    }

    long confirmed() {
        return confirmed;
    }

    long recoveries() {
        return recoveries;
    }

    long changes() {
        return changes;
    }

    private void partition() {
        minority.clear();
        peers.stream().filter(peer -> random.nextInt(peer.leads() ? 2 : 6) == 0).forEach(minority::add);
    }

    private void deliver() {
        if (network.isEmpty()) {
            return;
        }
        // The oldest message tends to stay behind, so that some arrive very late.
        int late = network.size() > 1 && random.nextInt(40) != 0 ? 1 : 0;
        if (late == 0 && network.size() == 1 && random.nextInt(40) != 0) {
            return;
        }
        Message message = network.remove(late + random.nextInt(network.size() - late));
        boolean cut = minority.contains(message.from()) != minority.contains(message.to());
        // A replica's recovery outlasts the messages that it sent before it lost its disk.
        if (!cut && message.sentStep() > message.from().wipedStep && random.nextInt(10) != 0) {
            message.delivery().run();
        }
    }

    private static boolean isMajority(Set<String> nodes, Set<String> voters) {
        return voters.stream().filter(nodes::contains).count() > voters.size() / 2;
    }

    private final class Peer {
        private final String name;
        private List<Entry> log;
        private long term;
        private boolean voted;
        private long wipedStep;
        private boolean recovering;
        private Set<String> votes = new HashSet<>();

        /** The term in which this node was last elected. Its actors may not have noticed a later one. */
        private long ledTerm = -1;

        private boolean ready;
        private List<Request> running = new ArrayList<>();
        private List<Request> waiting = new ArrayList<>();

        Peer(String name, Entry first) {
            this.name = name;
            this.log = List.of(first);
        }

        private void send(Peer to, Runnable delivery) {
            network.add(new Message(this, to, step, delivery));
        }

        private boolean leads() {
            return ledTerm == term;
        }

        private void hear(long heard) {
            if (heard > term) {
                term = heard;
                voted = false;
            }
        }

        void loseDisk() {
            if (peers.stream().noneMatch(peer -> peer.recovering) && random.nextBoolean()) {
                log = List.of(log.getFirst());
                term = 0;
                ledTerm = -1;
                ready = false;
                wipedStep = step;
                recovering = true;
                running = new ArrayList<>();
                waiting = new ArrayList<>();
                peers.forEach(peer -> peer.votes.remove(name));
                // The most harmful place to return to is the other side of a partition.
                if (!minority.isEmpty() && random.nextBoolean() && !minority.remove(this)) {
                    minority.add(this);
                }
            }
        }

        void stand() {
            // The pre-vote: a node without a chance does not raise its term.
            Set<String> reachable = new HashSet<>();
            peers.stream()
                    .filter(peer -> minority.contains(peer) == minority.contains(this) && peer.wouldElect(log))
                    .forEach(peer -> reachable.add(peer.name));
            if (leads() || recovering || !log.getLast().voters.contains(name)) {
                return;
            }
            if (isMajority(reachable, log.getLast().voters)) {
                hear(term + 1);
                voted = true;
                votes = new HashSet<>(Set.of(name));
                long asked = term;
                List<Entry> mine = log;
                peers.forEach(peer -> send(peer, () -> peer.vote(this, asked, mine)));
            }
        }

        private boolean wouldElect(List<Entry> theirs) {
            long ahead = theirs.getLast().term - log.getLast().term;
            return !recovering && (ahead > 0 || ahead == 0 && theirs.size() >= log.size());
        }

        private void vote(Peer candidate, long asked, List<Entry> theirs) {
            if (recovering) {
                return;
            }
            hear(asked);
            if (asked == term && !voted && wouldElect(theirs)) {
                voted = true;
                send(candidate, () -> candidate.votedBy(this, asked, theirs));
            }
        }

        private void votedBy(Peer voter, long asked, List<Entry> mine) {
            if (asked == term && !leads() && mine.equals(log) && !recovering) {
                votes.add(voter.name);
                if (isMajority(votes, log.getLast().voters)) {
                    ledTerm = term;
                    ready = false;
                    latestTerm = Math.max(latestTerm, term);
                    propose(log.getLast().voters);
                }
            }
        }

        /** Appends an empty entry, or adds or removes one voter. */
        void append() {
            // An entry that cannot be committed ends all rounds, and with them most chances of a stale one.
            boolean quiet = minority.contains(this) && random.nextInt(30) != 0;
            if (leads() && ready && log.getLast().committed && !quiet) {
                Set<String> voters = new TreeSet<>(log.getLast().voters);
                String other = "n" + random.nextInt(NODES);
                if (!other.equals(name) && (voters.add(other) || voters.size() > 3 && voters.remove(other))) {
                    changes++;
                }
                propose(voters);
            }
        }

        private void propose(Set<String> voters) {
            Entry entry = new Entry(term, voters, step);
            entry.holders.add(name);
            List<Entry> longer = new ArrayList<>(log);
            longer.add(entry);
            log = longer;
            replicate();
        }

        void replicate() {
            if (leads()) {
                List<Entry> mine = log;
                peers.stream().filter(peer -> peer != this).forEach(peer -> send(peer, () -> peer.take(this, mine)));
            }
        }

        private void take(Peer leader, List<Entry> theirs) {
            Entry last = theirs.getLast();
            hear(last.term);
            if (last.term < term) {
                long higher = term;
                send(leader, () -> leader.hear(higher));
                return;
            }
            voted = true;
            if (!log.contains(last)) {
                log = theirs;
            }
            if (!recovering) {
                send(leader, () -> leader.acknowledgedBy(this, last));
            } else if (last.committed && last.step > wipedStep) {
                recovering = false;
                recoveries++;
            }
        }

        private void acknowledgedBy(Peer follower, Entry entry) {
            if (leads() && entry.term == term) {
                entry.holders.add(follower.name);
                if (isMajority(entry.holders, entry.voters)) {
                    entry.committed = true;
                    ready = true;
                }
            }
        }

        void request() {
            if (!ready) {
                return;
            }
            Request request = new Request(ledTerm, latestTerm, log.getLast());
            boolean joins = mistakes.contains(Mistake.JOINS_A_RUNNING_ROUND) && !running.isEmpty();
            (joins ? running : waiting).add(request);
            // A round whose messages were lost times out.
            if (running.isEmpty() || random.nextInt(8) == 0) {
                beginRound();
            }
        }

        /** Requests without a round would commit an entry. That is safe, and not modelled. */
        private void beginRound() {
            List<Request> requests = waiting;
            running = requests;
            waiting = new ArrayList<>();
            boolean settled = log.getLast().committed || mistakes.contains(Mistake.UNCOMMITTED_MEMBERS);
            boolean assumed = mistakes.contains(Mistake.OWN_TERM_ASSUMED);
            if (requests.isEmpty() || !ready || !settled || !leads() && !assumed) {
                requests.clear();
                return;
            }
            long own = ledTerm;
            List<Peer> voters = peers.stream()
                    .filter(peer ->
                            log.getLast().voters.contains(peer.name) || mistakes.contains(Mistake.LEARNERS_COUNT))
                    .toList();
            TermRound round = new TermRound(
                    own, Set.copyOf(voters.stream().map(peer -> peer.name).toList()));
            report(round, own, requests, this, assumed ? own : term);
            voters.forEach(voter -> send(voter, () -> {
                boolean silent = voter.recovering && !mistakes.contains(Mistake.RECOVERING_REPLICA_ANSWERS);
                long reported = silent ? TermRound.NO_TERM : voter.term;
                voter.send(this, () -> report(round, own, requests, voter, reported));
            }));
        }

        private void report(TermRound round, long own, List<Request> requests, Peer voter, long reported) {
            boolean counts = mistakes.contains(Mistake.ANY_TERM_COUNTS) && reported != TermRound.NO_TERM;
            if (requests == running && round.report(voter.name, new TermRound.Answer(counts ? own : reported, 0))) {
                if (round.verdict() == TermRound.Verdict.CONFIRMED) {
                    requests.stream().filter(request -> request.term() == own).forEach(this::check);
                }
                beginRound();
            }
        }

        private void check(Request request) {
            confirmed++;
            if (request.latestTerm() > request.term()) {
                violation = Optional.of(name + " confirmed term " + request.term() + " after a later election");
            } else if (!request.members().committed) {
                violation = Optional.of(name + " may grant a lease to a voter that the next leader does not know");
            }
        }
    }
}
