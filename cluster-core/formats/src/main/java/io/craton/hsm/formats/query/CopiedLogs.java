package io.craton.hsm.formats.query;

import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.ForwardLogReader;
import io.craton.hsm.formats.log.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Verifies copies of the nodes' logs, and makes a key usage report from them. Trusts no node. Not thread-safe. */
public final class CopiedLogs implements NodeLogs {
    /**
     * A report and the reasons not to trust it.
     *
     * @param findings the copies were changed
     * @param unsigned the tree does not cover enough of the copies; it may do so in a few seconds
     * @param signers the number of keys that signed the latest checkpoint
     */
    public record Checked(
            KeyUsageSearch.Report report, long records, int signers, List<String> findings, List<String> unsigned) {}

    private record Copy(Path directory, boolean keyUses) {}

    private final SortedMap<String, Optional<Copy>> copies = new TreeMap<>();

    /** Kept because verifying reads every record. All copies must have been added by then. */
    private Verification.@Nullable Result verified;

    private List<NoteKey> verifiedWith = List.of();

    /** @param keyUses whether the node says that it records uses of keys now */
    public void add(String node, Path directory, boolean keyUses) {
        copies.put(node, Optional.of(new Copy(directory, keyUses)));
    }

    /** Adds a node whose log could not be copied. */
    public void addMissing(String node) {
        copies.put(node, Optional.empty());
    }

    @Override
    public List<String> nodes() {
        return List.copyOf(copies.keySet());
    }

    @Override
    public <A> CompletableFuture<A> ask(String node, LogQuestion<A> question) {
        return copies.getOrDefault(node, Optional.empty())
                .map(copy -> LocalLog.ofCopy(AuditFiles.at(copy.directory()), copy.keyUses()))
                .map(log -> CompletableFuture.supplyAsync(() -> log.answer(question), Runnable::run))
                .orElseGet(() -> CompletableFuture.failedFuture(new TimeoutException()));
    }

    /** @param keys not empty; a majority of them must have signed the tree, which one of the copies contains */
    public Checked check(KeyQuery query, List<NoteKey> keys, Instant now, Consumer<String> progress)
            throws IOException {
        Verification.Result result = verified(keys, progress);
        List<String> findings = new ArrayList<>();
        result.findings().forEach(finding -> findings.add(finding.toString()));
        result.others().forEach(file -> findings.add(file + ": not an audit log"));
        findings.addAll(misplaced());
        KeyUsageSearch search = new KeyUsageSearch(this, query);
        KeyUsageSearch.Report report = search.step();
        while (!report.isFinished()) {
            progress.accept("Counting uses...");
            report = search.step();
        }
        List<String> unsigned = new ArrayList<>();
        for (LogCoverage node : report.nodes()) {
            if (node.answered()) {
                unsigned(node.node(), result, report, now).ifPresent(unsigned::add);
                omitted(node, result, query).ifPresent(findings::add);
            }
        }
        return new Checked(
                report,
                result.logs().stream().mapToLong(Verification.Log::records).sum(),
                result.head().map(head -> head.signers(keys).size()).orElse(0),
                findings,
                unsigned);
    }

    private Verification.Result verified(List<NoteKey> keys, Consumer<String> progress) throws IOException {
        if (verified == null || !keys.equals(verifiedWith)) {
            verifiedWith = keys;
            verified = new Verification(keys, records -> progress.accept(records + " records verified..."))
                    .check(copies.values().stream()
                            .flatMap(Optional::stream)
                            .map(Copy::directory)
                            .toList());
        }
        return verified;
    }

    /** The time of the latest anchor that the keys have signed; empty if they have signed none. */
    public Optional<Instant> signedUntil(List<NoteKey> keys, Consumer<String> progress) throws IOException {
        return verified(keys, progress).logs().stream()
                .flatMap(log -> log.signed().stream())
                .map(Anchor::time)
                .max(Comparator.naturalOrder());
    }

    private List<String> misplaced() throws IOException {
        List<String> findings = new ArrayList<>();
        for (var copy : copies.entrySet()) {
            if (copy.getValue().isPresent()) {
                AuditFiles.at(copy.getValue().get().directory())
                        .misplaced(copy.getKey())
                        .forEach(file ->
                                findings.add(file + ": the name and place of this file do not match its records"));
            }
        }
        return findings;
    }

    /** A backdated record could make a copy seem to begin before the period. The older anchors show if it does. */
    private static Optional<String> omitted(LogCoverage node, Verification.Result result, KeyQuery query) {
        return result.logs().stream()
                .filter(log -> log.node().equals(node.node())
                        && node.gaps().isEmpty()
                        && !log.omittedUntil().isBefore(query.since()))
                .findFirst()
                .map(log -> "The copy lacks the records of " + log.node() + " before " + log.first()
                        + ", which were anchored as late as " + log.omittedUntil() + ". Start the period earlier.");
    }

    /** Without these checks, a node could add records after an old checkpoint, or cut its log and the tree there. */
    private static Optional<String> unsigned(
            String node, Verification.Result result, KeyUsageSearch.Report report, Instant now) {
        Optional<Verification.Log> log =
                result.logs().stream().filter(it -> it.node().equals(node)).findFirst();
        Optional<Anchor> signed = log.flatMap(Verification.Log::signed);
        if (log.isEmpty() || signed.isEmpty() || signed.get().last() < log.get().first()) {
            return Optional.of("The signed audit tree covers no record of " + node + ".");
        }
        long covered = Math.min(log.get().anchored(), signed.get().last());
        if (report.lastUses().getOrDefault(node, 0L) > covered) {
            return Optional.of(
                    "The signed audit tree does not cover the records of " + node + " after " + covered + ".");
        }
        // An idle node anchors its log once a minute.
        Instant latest = now.minus(ForwardLogReader.DISORDER.multipliedBy(3));
        Instant until = report.query().until();
        return signed.get().time().isBefore(until.isBefore(latest) ? until : latest)
                ? Optional.of("The signed audit tree covers the log of " + node + " only until "
                        + signed.get().time() + ".")
                : Optional.empty();
    }
}
