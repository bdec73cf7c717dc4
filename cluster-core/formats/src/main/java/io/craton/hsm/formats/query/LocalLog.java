package io.craton.hsm.formats.query;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.BackgroundVerification;
import io.craton.hsm.formats.log.ForwardLogReader;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Answers questions from the files of one log. Each answer takes a few seconds at most, and fits into a message between
 * nodes. Thread-safe.
 *
 * @param keyUses whether the node records uses of keys now
 * @param step how long one step of counting may read
 * @param trusted whether segments may be skipped because of the time of their first record
 */
public record LocalLog(AuditFiles files, ProcessNames processes, boolean keyUses, Duration step, boolean trusted) {
    /** Large messages delay the leases, which share their connection. */
    static final int MAX_PAYLOAD_BYTES = 256 * 1024;

    static final int MAX_RECORDS = 1_000;
    private static final Duration STEP = Duration.ofSeconds(2);

    public LocalLog(AuditFiles files, ProcessNames processes, boolean keyUses) {
        this(files, processes, keyUses, STEP, true);
    }

    /** A copy of a log that a node may have forged. */
    static LocalLog ofCopy(AuditFiles files, boolean keyUses) {
        return new LocalLog(files, new ProcessNames(), keyUses, STEP, false);
    }

    /** @throws UncheckedIOException if the log cannot be read */
    public <A> A answer(LogQuestion<A> question) {
        try {
            Object answer = switch (question) {
                case LogQuestion.Records it -> records(it);
                case LogQuestion.Keys it -> new KeyFinder(it).in(reader(), step, extent());
                case LogQuestion.Uses it -> new UseCounter(it).in(reader(), step);
                case LogQuestion.Verify it -> verify(it);
                case LogQuestion.Names it -> names(it.processes());
                case LogQuestion.Files _ -> new LogQuestion.FoundFiles(files.list(), keyUses);
                case LogQuestion.Part it ->
                    new LogQuestion.FoundPart(files.read(it.file(), it.offset(), MAX_PAYLOAD_BYTES)
                            .map(Base64.getEncoder()::encodeToString)
                            .orElse(null));
            };
            return question.answerType().cast(answer);
        } catch (IOException e) {
            throw new UncheckedIOException("its log cannot be read (" + e.getMessage() + ")", e);
        }
    }

    private BackgroundVerification.Status verify(LogQuestion.Verify question) {
        List<NoteKey> keys = question.keys().stream()
                .map(key -> NoteKey.parse(key).orElseThrow())
                .toList();
        return question.start()
                ? files.verification().start(keys)
                : files.verification().status();
    }

    private ForwardLogReader reader() throws IOException {
        return trusted ? files.oldestFirst() : files.everySegment();
    }

    private LogQuestion.Extent extent() throws IOException {
        return files.oldest()
                .map(oldest -> new LogQuestion.Extent(oldest.sequence(), oldest.time(), keyUses))
                .orElseGet(() -> new LogQuestion.Extent(1, null, keyUses));
    }

    private LogQuestion.Found records(LogQuestion.Records question) throws IOException {
        AuditFiles.Page page =
                files.newest(question.search(), question.before(), Math.clamp(question.limit(), 1, MAX_RECORDS));
        List<String> lines = new ArrayList<>();
        int bytes = 0;
        for (AuditRecord record : page.records()) {
            lines.add(record.line());
            bytes += record.line().getBytes(StandardCharsets.UTF_8).length;
            if (bytes >= MAX_PAYLOAD_BYTES) {
                return new LogQuestion.Found(lines, record.sequence(), record.time(), extent());
            }
        }
        return new LogQuestion.Found(lines, page.next(), page.reached(), extent());
    }

    private LogQuestion.FoundNames names(List<String> ids) {
        Map<String, Caller> callers = new TreeMap<>();
        ids.stream()
                .limit(LogQuestion.Names.MAX_PROCESSES)
                .forEach(id ->
                        processes.of(new ApplicationId(Octets.ofHex(id))).ifPresent(caller -> callers.put(id, caller)));
        return new LogQuestion.FoundNames(callers);
    }
}
