package io.craton.hsm.ops.grpc;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.ops.grpc.v1.AuditGrpc;
import io.craton.hsm.ops.grpc.v1.Entry;
import io.craton.hsm.ops.grpc.v1.FollowRequest;
import io.craton.hsm.ops.grpc.v1.GetTreeRequest;
import io.craton.hsm.ops.grpc.v1.SearchRequest;
import io.craton.hsm.ops.grpc.v1.Tree;
import io.craton.hsm.ops.http.RouteCaller.UnauthenticatedCaller;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.ops.route.NodeAccess;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;

/** The gRPC service for the audit log of this node. Thread-safe. */
final class AuditService extends AuditGrpc.AuditImplBase {

    private static final String AFTER = "after";

    private final RouteForwarder forwarder;
    private final NodeAccess node;
    private final SessionGate gate;
    private final Streams streams;
    private final Duration maxFollowDuration;

    AuditService(
            RouteForwarder forwarder, NodeAccess node, SessionGate gate, Streams streams, Duration maxFollowDuration) {
        this.forwarder = forwarder;
        this.node = node;
        this.gate = gate;
        this.streams = streams;
        this.maxFollowDuration = maxFollowDuration;
    }

    @Override
    public void search(SearchRequest request, StreamObserver<Entry> caller) {
        try {
            streams.begin(caller, new SearchPages(forwarder, Callers.current(), request)::sendTo);
        } catch (RefusedException e) {
            caller.onError(e.forCaller());
        }
    }

    @Override
    public void follow(FollowRequest request, StreamObserver<Entry> caller) {
        try {
            UnauthenticatedCaller client = Callers.current();
            Map<String, String> position =
                    request.hasAfter() ? Map.of(AFTER, Long.toString(request.getAfter())) : Map.of();
            long after = forwarder
                    .ask(client, AdminOperation.AUDIT_FOLLOW, position)
                    .path(AFTER)
                    .asLong();
            Search search = search(Messages.query(request));
            AuditSubscription subscription =
                    new AuditSubscription(gate, client, node.audit().files().follow(search, after));
            streams.begin(caller, out -> subscription.sendTo(out, maxFollowDuration));
        } catch (RefusedException e) {
            caller.onError(e.forCaller());
        }
    }

    private static Search search(Map<String, String> wanted) {
        String slot = wanted.get("slot");
        return new Search(
                null,
                null,
                wanted.get("actor"),
                wanted.get("operation"),
                wanted.get("result"),
                slot == null ? null : Integer.valueOf(slot),
                wanted.get("object"),
                new Search.Names(
                        wanted.get("application"), wanted.get("operator"), wanted.get("token"), wanted.get("key")));
    }

    @Override
    public void getTree(GetTreeRequest request, StreamObserver<Tree> caller) {
        forwarder.answer(caller, AdminOperation.AUDIT_STATUS, Tree.newBuilder(), Tree.Builder::build);
    }
}
