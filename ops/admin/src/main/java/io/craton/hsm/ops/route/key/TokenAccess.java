package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.ObjectQuery;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.usage.KeyStatistics;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.TokenSession;
import io.craton.hsm.ops.route.TokenSessions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** What one API call can do through the caller's token session. Every method blocks at most until the call's deadline. */
public record TokenAccess(
        HsmService hsm, AdminService admin, TokenSession session, Principal.Operator principal, long deadlineNanos) {
    /** The most objects that one search returns. They are grouped and sorted in memory. */
    static final int MAX_OBJECTS = 10_000;

    /** The same limit for tokens whose objects have very long labels, IDs or public keys. */
    private static final long MAX_BYTES = 32L << 20;

    private static final int PAGE = 250;

    public static <R> RouteResult<R> of(
            NodeAccess node, TokenSessions sessions, ApiCall<?> call, Function<TokenAccess, RouteResult<R>> next) {
        return sessions.find(
                        call.parameter(AdminOperation.TOKEN_SESSION),
                        call.caller().id())
                .map(session -> ServingNode.hsm(
                        node,
                        hsm -> ServingNode.admin(
                                node,
                                admin -> next.apply(
                                        new TokenAccess(hsm, admin, session, call.principal(), call.deadlineNanos())))))
                .orElseGet(() -> Parameters.noSuch("token session on this node, or it belongs to another operator"));
    }

    /** For a route with the path variable {@code key}. */
    public static <R> RouteResult<R> withKey(
            NodeAccess node,
            TokenSessions sessions,
            ApiCall<?> call,
            BiFunction<TokenAccess, ObjectSummary, RouteResult<R>> next) {
        return of(
                node,
                sessions,
                call,
                access -> access.object(call.parameter("key")).then(key -> next.apply(access, key)));
    }

    public SlotId slot() {
        return session.handle().slot();
    }

    public <R> RouteResult<R> ask(Function<SessionHandle, HsmRequest<R>> request) {
        return RouteResult.of(
                session.use(principal, deadlineNanos, call -> hsm.ask(call, request.apply(session.handle()))),
                Function.identity());
    }

    public <R> RouteResult<R> askAboutKeys(Function<KeyScope, KeyRequest<R>> request) {
        return session.use(principal, deadlineNanos, call -> {
            Outcome<R> outcome = hsm.ask(call, request.apply(KeyScope.of(session.handle())));
            return call.rules()
                    .keyRefusal()
                    .map(reason -> RouteResult.<R>refused(ProblemKind.CONFLICT, reason.text()))
                    .orElseGet(() -> RouteResult.of(outcome, Function.identity()));
        });
    }

    public RouteResult<Key> key(ObjectHandle part) {
        return askAboutKeys(scope -> new KeyRequest.Find(scope, new KeySelector.WithHandle(part)));
    }

    public RouteResult<TokenDescription> token() {
        return RouteResult.of(admin.token(slot(), deadlineNanos), Function.identity());
    }

    /** An object with all its public attributes. */
    public RouteResult<ObjectSummary> object(ObjectHandle object) {
        return ask(it -> new HsmRequest.GetPublicAttributes(it, object))
                .then(attributes -> RouteResult.of(new ObjectSummary(object, attributes)));
    }

    public RouteResult<ObjectSummary> object(String handle) {
        return Parameters.object(handle).map(this::object).orElseGet(() -> Parameters.noSuch("object"));
    }

    public RouteResult<List<ObjectSummary>> objects(List<String> handles) {
        List<ObjectSummary> objects = new ArrayList<>();
        RouteResult<Boolean> read = RouteResult.of(true);
        for (String handle : handles) {
            read = read.then(_ -> object(handle)).then(object -> RouteResult.of(objects.add(object)));
        }
        return read.then(_ -> RouteResult.of(List.copyOf(objects)));
    }

    /** The objects in which an attribute has this value; none for an empty value. */
    RouteResult<List<ObjectSummary>> having(AttributeType type, Octets value) {
        return value.isEmpty()
                ? RouteResult.of(List.of())
                : search(Attributes.builder().put(type, value).build(), "")
                        .then(found -> RouteResult.of(found.entries()));
    }

    /** The oldest matching objects, up to the limits. */
    public RouteResult<Page<ObjectSummary>> search(Attributes wanted, String labelPart) {
        List<ObjectSummary> found = new ArrayList<>();
        long bytes = 0;
        while (true) {
            ObjectQuery query = new ObjectQuery(
                    wanted,
                    labelPart,
                    found.isEmpty() ? new ObjectHandle(0) : found.getLast().object(),
                    PAGE);
            Outcome<Page<ObjectSummary>> answer = session.use(
                    principal,
                    deadlineNanos,
                    call -> admin.objects(call.application(), session.handle(), query, deadlineNanos));
            if (!(answer instanceof Outcome.Done<Page<ObjectSummary>>(Page<ObjectSummary> page))) {
                return RouteResult.of(answer, Function.identity());
            }
            found.addAll(page.entries());
            bytes += page.entries().stream().mapToLong(TokenAccess::size).sum();
            if (page.isLast() || found.size() >= MAX_OBJECTS || bytes >= MAX_BYTES) {
                return RouteResult.of(new Page<>(found, page.isLast()));
            }
        }
    }

    private static long size(ObjectSummary object) {
        return Stream.of(AttributeType.LABEL, AttributeType.ID, AttributeType.PUBLIC_KEY_INFO)
                .mapToLong(type -> KeyGroup.bytes(object, type).length())
                .sum();
    }

    /** The group that the object belongs to, as the list of keys has it. */
    public RouteResult<KeyGroup> groupOf(ObjectSummary object) {
        return having(AttributeType.PUBLIC_KEY_INFO, KeyGroup.bytes(object, AttributeType.PUBLIC_KEY_INFO))
                .then(sameKey -> having(AttributeType.ID, KeyGroup.bytes(object, AttributeType.ID))
                        .then(sameId -> {
                            SortedMap<ObjectHandle, ObjectSummary> related = new TreeMap<>();
                            Stream.of(sameKey, sameId, List.of(object))
                                    .flatMap(List::stream)
                                    .forEach(it -> related.put(it.object(), it));
                            return RouteResult.of(KeyGroup.of(related.values()).stream()
                                    .filter(group -> group.objects().contains(object))
                                    .findFirst()
                                    .orElseThrow());
                        }));
    }

    public RouteResult<Map<ObjectHandle, KeyStatistics>> statistics(List<ObjectHandle> objects, boolean withHistory) {
        return RouteResult.of(
                admin.keyStatistics().of(slot(), objects, withHistory, deadlineNanos), Function.identity());
    }
}
