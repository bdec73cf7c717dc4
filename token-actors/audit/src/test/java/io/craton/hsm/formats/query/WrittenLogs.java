package io.craton.hsm.formats.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.message.WireLimits;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.Step;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.formats.log.AuditFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPOutputStream;

/** The logs of three nodes on disk. Questions and answers are encoded as between nodes, and steps are short. */
final class WrittenLogs implements NodeLogs {
    static final Instant START = Instant.parse("2026-11-01T00:00:00Z");

    final Set<String> down = new HashSet<>();
    final Set<String> withoutKeyUses = new HashSet<>();

    private final Path home;
    private final Map<String, Log> logs = new TreeMap<>();

    private static final class Log {
        private final ByteArrayOutputStream segment = new ByteArrayOutputStream();
        private ChainHead head;
        private long first = 1;

        Log(String node) {
            head = ChainHead.before(node);
        }
    }

    WrittenLogs(Path home) {
        this.home = home;
    }

    static Actor application(String name, String source) {
        return new Actor.Application(
                new ApplicationId(Octets.ofHex("ab".repeat(ApplicationId.BYTES))), Caller.application(name, source));
    }

    void write(String node, long second, Actor actor, AuditAction act, String result, Step... steps) {
        Log log = log(node);
        ChainHead.Added added = log.head.add(
                new AuditEntry(START.plusSeconds(second), actor, act, result, Long.toString(second), List.of(steps)));
        log.segment.writeBytes(added.line());
        log.segment.write('\n');
        log.head = added.head();
    }

    private Log log(String node) {
        return logs.computeIfAbsent(node, Log::new);
    }

    /** Compresses the node's newest segment, and returns its file. */
    Path roll(String node) throws IOException {
        Log log = log(node);
        Files.deleteIfExists(file(node, ""));
        Path file = file(node, ".gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            log.segment.writeTo(out);
        }
        log.segment.reset();
        log.first = log.head.sequence() + 1;
        return file;
    }

    private Path file(String node, String suffix) throws IOException {
        return Files.createDirectories(home.resolve(node))
                .resolve(String.format(Locale.ROOT, "%018d.jsonl%s", log(node).first, suffix));
    }

    @Override
    public List<String> nodes() {
        return List.of("n1", "n2", "n3");
    }

    @Override
    public <A> CompletableFuture<A> ask(String node, LogQuestion<A> question) {
        if (down.contains(node)) {
            return CompletableFuture.failedFuture(new TimeoutException());
        }
        try {
            Files.write(file(node, ""), log(node).segment.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        LocalLog local = new LocalLog(
                AuditFiles.at(home.resolve(node)),
                new ProcessNames(),
                !withoutKeyUses.contains(node),
                Duration.ZERO,
                true);
        Octets answer = QuestionCodec.encode(
                local.answer(QuestionCodec.decodeQuestion(QuestionCodec.encodeQuestion(question))));
        assertThat(answer.length()).isLessThan(WireLimits.MAX_MESSAGE_BYTES);
        return CompletableFuture.completedFuture(QuestionCodec.decode(answer, question.answerType()));
    }
}
