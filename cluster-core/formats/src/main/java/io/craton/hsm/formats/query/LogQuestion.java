package io.craton.hsm.formats.query;

import io.craton.hsm.core.id.Caller;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.BackgroundVerification;
import io.craton.hsm.formats.log.ForwardLogReader;
import io.craton.hsm.formats.log.Search;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A question about one node's log. Questions and answers travel as JSON, in which unknown fields are ignored. The names
 * of released records and components therefore never change.
 *
 * @param <A> the answer
 */
public sealed interface LogQuestion<A> {
    Class<A> answerType();

    /** The newest matching records before a sequence number. */
    record Records(Search search, long before, int limit) implements LogQuestion<Found> {
        @Override
        public Class<Found> answerType() {
            return Found.class;
        }
    }

    /**
     * @param lines newest first
     * @param next where the search continues, or {@link AuditFiles.Page#NO_MORE}
     * @param reached the time of the oldest record that was examined
     */
    record Found(List<String> lines, long next, Instant reached, Extent extent) {}

    /**
     * What a log contains.
     *
     * @param first the number of the oldest record; more than 1 if older records were deleted
     * @param begins the time of that record; null if the log is empty
     * @param keyUses whether the node records uses of keys now
     */
    record Extent(long first, @Nullable Instant begins, boolean keyUses) {}

    /** One step of the search for the token objects that had a label at any time after the start of the period. */
    record Keys(KeyQuery query, long from) implements LogQuestion<FoundKeys> {
        @Override
        public Class<FoundKeys> answerType() {
            return FoundKeys.class;
        }
    }

    /** @param starts the starts of the node after the start of the period */
    record FoundKeys(List<KeyHistory> keys, List<Start> starts, ForwardLogReader.Position position, Extent extent) {}

    /** Whether uses of keys were recorded before and after a start of the node. */
    record Start(Instant time, boolean keyUsesBefore, boolean keyUses) {}

    /** One step of counting the uses of these keys, and of all others that have the label. */
    record Uses(KeyQuery query, List<KeyHistory.Handle> keys, long from) implements LogQuestion<FoundUses> {
        @Override
        public Class<FoundUses> answerType() {
            return FoundUses.class;
        }
    }

    /** @param lastUse the number of the last record that was counted; 0 if there was none */
    record FoundUses(
            List<UseCount> uses,
            List<UseOnApproval> approved,
            List<KeyHistory> keys,
            long lastUse,
            ForwardLogReader.Position position) {}

    /** The names of processes, by their IDs. */
    record Names(List<String> processes) implements LogQuestion<FoundNames> {
        /** With the longest names, the answer still fits into a message. */
        public static final int MAX_PROCESSES = 250;

        @Override
        public Class<FoundNames> answerType() {
            return FoundNames.class;
        }
    }

    record FoundNames(Map<String, Caller> callers) {}

    /** The files of the log and of the node's copy of the tree. */
    record Files() implements LogQuestion<FoundFiles> {
        @Override
        public Class<FoundFiles> answerType() {
            return FoundFiles.class;
        }
    }

    record FoundFiles(List<AuditFiles.Entry> files, boolean keyUses) {}

    /** A part of one of these files. */
    record Part(String file, long offset) implements LogQuestion<FoundPart> {
        @Override
        public Class<FoundPart> answerType() {
            return FoundPart.class;
        }
    }

    /** @param content Base64; null if there is no such file */
    record FoundPart(@Nullable String content) {}

    /** The state of the latest verification of the whole log, after starting a new one with these public keys if asked to. */
    record Verify(boolean start, List<String> keys) implements LogQuestion<BackgroundVerification.Status> {
        @Override
        public Class<BackgroundVerification.Status> answerType() {
            return BackgroundVerification.Status.class;
        }
    }
}
