package io.craton.hsm.ops.grpc;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.Follower;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.ops.grpc.v1.Entry;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.http.RouteCaller.UnauthenticatedCaller;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.audit.RecordEntry;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Streams new audit records to one caller. The permission is rechecked every few seconds and when the operator settings change, without resetting the idle
 * timeout of the sign-in.
 */
final class AuditSubscription {
    private static final Permission PERMISSION =
            AdminOperation.AUDIT_FOLLOW.permission().orElseThrow();
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

    /** Shorter than the poll interval, so that a revocation ends the stream within a second. */
    private static final Duration CERTIFICATE_RECHECK_INTERVAL = Duration.ofMillis(400);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final SessionGate gate;
    private final UnauthenticatedCaller caller;
    private final Follower follower;
    private long authorizedNanos = System.nanoTime();
    private long authorizedRevision;

    /** @param caller a caller that has just been authorized */
    AuditSubscription(SessionGate gate, UnauthenticatedCaller caller, Follower follower) {
        this.gate = gate;
        this.caller = caller;
        this.follower = follower;
    }

    /** @param after start after the record with this number; if absent, start with the next new record */
    record Begin(@Nullable Long after) implements OnRecord {}

    record Begun(long after) {}

    static Route<Begin, Begun> route(NodeAccess node) {
        return new Route<>(
                AdminOperation.AUDIT_FOLLOW,
                Begin.class,
                Begun.class,
                call -> begin(node, call.request().after()));
    }

    private static Begun begin(NodeAccess node, @Nullable Long after) {
        long last = node.audit().files().last();
        if (after != null && (after < 0 || after > last)) {
            throw Refusal.conflict("The log of this node ends with record " + last + ".");
        }
        return new Begun(after == null ? last : after);
    }

    void sendTo(ResponseStream<Entry> out, Duration longest) throws IOException {
        long since = System.nanoTime();
        while (System.nanoTime() - since < longest.toNanos()) {
            requirePermission();
            try {
                follower.read(record -> {
                    requirePermission();
                    out.send(entry(record));
                });
            } catch (AuditLogException e) {
                throw new RefusedException(Status.Code.DATA_LOSS, e.getMessage() + ".");
            }
            out.pause(POLL_INTERVAL);
        }
    }

    private void requirePermission() throws RefusedException {
        long revision = gate.revision();
        Duration interval = caller.chain().isEmpty() ? RECHECK_INTERVAL : CERTIFICATE_RECHECK_INTERVAL;
        if (revision == authorizedRevision && System.nanoTime() - authorizedNanos < interval.toNanos()) {
            return;
        }
        if (!(gate.look(caller.chain(), caller.authorization()) instanceof Decision.Known(Operator operator)
                && operator.may(PERMISSION))) {
            throw new RefusedException(
                    Status.Code.UNAUTHENTICATED, "Your sign-in has ended, or you no longer have the permission.");
        }
        authorizedNanos = System.nanoTime();
        authorizedRevision = revision;
    }

    private static Entry entry(AuditRecord record) {
        return Messages.read(JSON.valueToTree(RecordEntry.of(record)), Entry.newBuilder())
                .build();
    }
}
