package io.craton.hsm.kmip.server;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.UndoLog;
import io.craton.hsm.kmip.object.Attempts;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.Operation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A batch with the option Undo, which leaves no change behind if an operation fails (KMIP 1.4, section 6.13). It reads
 * and creates objects, and then either changes existing objects in one commit, or has one operation of any kind. The
 * batches of the AES-XTS profile have this form. Not thread-safe.
 */
final class UndoBatch {
    /** One command must be able to destroy their objects. */
    static final int MAX_CREATIONS = 16;

    /** Their attributes must fit one message between nodes. */
    static final int MAX_UPDATES = 8;

    /** Their results stand after a failure, so a use of a key stays counted, and a fetched key is not fresh. */
    private static final Set<Operation> READS = EnumSet.of(
            Operation.DISCOVER_VERSIONS,
            Operation.QUERY,
            Operation.INTEROP,
            Operation.LOG,
            Operation.PING,
            Operation.GET,
            Operation.EXPORT,
            Operation.LOCATE,
            Operation.GET_ATTRIBUTES,
            Operation.GET_ATTRIBUTE_LIST,
            Operation.CHECK,
            Operation.OBTAIN_LEASE,
            Operation.ENCRYPT,
            Operation.DECRYPT,
            Operation.SIGN,
            Operation.SIGNATURE_VERIFY,
            Operation.MAC,
            Operation.MAC_VERIFY,
            Operation.HASH,
            Operation.RNG_RETRIEVE,
            Operation.RNG_SEED,
            Operation.VALIDATE);

    private static final Set<Operation> CREATIONS =
            EnumSet.of(Operation.CREATE, Operation.CREATE_KEY_PAIR, Operation.REGISTER);

    private static final Set<Operation> UPDATES = EnumSet.of(
            Operation.ADD_ATTRIBUTE,
            Operation.MODIFY_ATTRIBUTE,
            Operation.SET_ATTRIBUTE,
            Operation.ADJUST_ATTRIBUTE,
            Operation.DELETE_ATTRIBUTE,
            Operation.ACTIVATE,
            Operation.REVOKE,
            Operation.DESTROY,
            Operation.ARCHIVE,
            Operation.RECOVER);

    private final List<Ttlv> items;
    private final BatchRunner runner;
    private final KmipCall call;
    private final Response response;
    private final UndoLog log = new UndoLog();

    /** The position of the first of the updates at the end, or else of the last item. */
    private final int end;

    private boolean isCommitting;

    /** @throws KmipError if the batch could not be undone after a failure */
    UndoBatch(List<Ttlv> items, BatchRunner runner) {
        this.items = items;
        this.runner = runner;
        this.call = runner.call();
        this.response = runner.response();
        int updates = (int)
                items.reversed().stream().takeWhile(it -> isOneOf(UPDATES, it)).count();
        this.end = items.size() - Math.max(1, updates);

        List<Ttlv> earlier = items.subList(0, end);
        for (Ttlv item : earlier) {
            if (!isOneOf(READS, item) && !isOneOf(CREATIONS, item)) {
                throw ResultReason.FEATURE_NOT_SUPPORTED.because("The operation " + nameOf(item)
                        + " could not be undone if a later one failed. Nothing was carried out. Send it at the end of"
                        + " the batch, or use the option Stop.");
            }
        }
        if (updates > MAX_UPDATES
                || earlier.stream().filter(it -> isOneOf(CREATIONS, it)).count() > MAX_CREATIONS) {
            throw ResultReason.SERVER_LIMIT_EXCEEDED.because("A batch with Undo can have " + MAX_CREATIONS
                    + " creations before its last operation, and can change " + MAX_UPDATES
                    + " objects. Nothing was carried out.");
        }
    }

    private static boolean isOneOf(Set<Operation> operations, Ttlv item) {
        return operations.stream().anyMatch(item.get(Tag.OPERATION)::is);
    }

    private static String nameOf(Ttlv item) {
        return item.get(Tag.OPERATION).valueName();
    }

    /** The second half of the time is kept for undoing. */
    void run(long deadlineNanos) {
        long endNanos = deadlineNanos - (deadlineNanos - System.nanoTime()) / 2;
        EarlierResults earlier = new EarlierResults(call);
        call.setUndoLog(log);
        try {
            items.subList(0, end).forEach(it -> runner.run(it, earlier, endNanos));
            if (isOneOf(UPDATES, items.getLast())) {
                var _ = Attempts.untilCurrent(_ -> update(earlier.copy(), endNanos));
            } else {
                runLast(earlier, endNanos);
            }
        } catch (KmipError | Refusal e) {
            fail(e);
        }
    }

    /** Nothing can fail after it, if its result fits the response. */
    private void runLast(EarlierResults earlier, long endNanos) {
        call.setUndoLog(null);
        if (!isOneOf(READS, items.getLast())) {
            response.requireRoomForIdentifiers(items.getLast());
        }
        runner.run(items.getLast(), earlier, endNanos);
    }

    private boolean update(EarlierResults earlier, long endNanos) {
        List<Ttlv> updates = items.subList(end, items.size());
        isCommitting = false;
        log.dropWaiting();
        response.keepFirst(end);
        updates.forEach(it -> runner.run(it, earlier, endNanos));
        isCommitting = true;
        runner.audited(
                updates.stream().map(UndoBatch::nameOf).distinct().collect(Collectors.joining(" ")),
                () -> log.commit(call.keys()));
        return true;
    }

    /** The token refuses the updates as a whole, so each of them gets its reason. */
    private void fail(RuntimeException failure) {
        if (isCommitting) {
            response.keepFirst(end);
        }
        int failed = response.size();
        String note = "";
        boolean isDestroyed = true;
        try {
            if (log.hasCreated()) {
                runner.audited("UNDO", () -> log.destroyCreated(call.keys()));
            }
        } catch (Refusal refusal) {
            isDestroyed = false;
            note = " The objects that the batch has created may still exist: " + FaultText.of(refusal);
        }
        for (int at = 0; at < failed; at++) {
            if (at >= end || (isDestroyed && isOneOf(CREATIONS, items.get(at)))) {
                response.markUndone(at);
            }
        }
        for (Ttlv item : items.subList(failed, isCommitting ? items.size() : failed + 1)) {
            response.fail(item, failure, note);
        }
    }
}
