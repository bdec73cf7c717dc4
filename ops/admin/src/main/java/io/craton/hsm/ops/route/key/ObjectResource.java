package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.ObjectQuery;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Done;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.TokenSession;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, shows and destroys the objects that a token session can see. */
public final class ObjectResource {
    /**
     * @param label matches the whole label
     * @param labelPart matches part of the label, ignoring case
     * @param id matches the whole ID, in hexadecimal
     */
    public record Search(
            @Nullable String label,
            @Nullable String labelPart,
            @Nullable String id,
            @Nullable String objectClass,
            @Nullable String keyType,
            @Nullable String cursor,
            @Nullable Integer limit) {}

    /** @param next the cursor of the next page; absent on the last */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Objects(
            List<ObjectView> objects, @Nullable String next) {}

    /** @param with the handles of further objects to destroy, such as a key's public key, separated by commas */
    public record Destruction(@Nullable String with) implements Route.OnRecord {}

    private final NodeAccess access;
    private final TokenSessions sessions;

    public ObjectResource(NodeAccess access, TokenSessions sessions) {
        this.access = access;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.OBJECT_LIST,
                        Search.class,
                        Objects.class,
                        call -> within(
                                call, session -> ServingNode.admin(access, admin -> search(admin, session, call)))),
                new Route<>(
                        AdminOperation.OBJECT_SHOW,
                        Nothing.class,
                        ObjectView.class,
                        call -> within(call, session -> object(call, handle -> show(session, handle, call)))),
                new Route<>(
                                AdminOperation.OBJECT_DESTROY,
                                Destruction.class,
                                Done.class,
                                call -> TokenAccess.of(
                                        access,
                                        sessions,
                                        call,
                                        token -> targets(token, call).then(objects -> destroy(token, objects))))
                        .describedBy(call -> TokenAccess.of(
                                access,
                                sessions,
                                call,
                                token -> targets(token, call)
                                        .then(objects -> describeDestruction(token, objects, call)))));
    }

    private <R> RouteResult<R> within(ApiCall<?> call, Function<TokenSession, RouteResult<R>> next) {
        return sessions.find(call.parameter("token-session"), call.caller().id())
                .map(next)
                .orElseGet(() -> Parameters.noSuch("token session on this node, or it belongs to another operator"));
    }

    private static <R> RouteResult<R> object(ApiCall<?> call, Function<ObjectHandle, RouteResult<R>> next) {
        return Parameters.object(call.parameter("object")).map(next).orElseGet(() -> Parameters.noSuch("object"));
    }

    private static RouteResult<Objects> search(AdminService admin, TokenSession session, ApiCall<Search> call) {
        Search request = call.request();
        Optional<ObjectHandle> after = Cursor.position(
                request.cursor(),
                new ObjectHandle(0),
                text -> Parameters.object(text).orElseThrow(IllegalArgumentException::new));
        Optional<Integer> limit = Cursor.limit(request.limit());
        Optional<Attributes> wanted = wanted(request);
        if (after.isEmpty() || limit.isEmpty()) {
            return Cursor.refused();
        }
        if (wanted.isEmpty()) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "The ID is not hexadecimal, or the class or key type is unknown.");
        }
        String part = request.labelPart() == null ? "" : request.labelPart();
        ObjectQuery query = new ObjectQuery(wanted.get(), part, after.get(), limit.get());
        return RouteResult.of(
                session.use(
                        call.principal(),
                        call.deadlineNanos(),
                        it -> admin.objects(it.application(), session.handle(), query, it.deadlineNanos())),
                ObjectResource::page);
    }

    private static Objects page(Page<ObjectSummary> page) {
        return new Objects(
                page.entries().stream().map(ObjectView::of).toList(),
                page.isLast() || page.entries().isEmpty()
                        ? null
                        : Cursor.of(Long.toUnsignedString(
                                page.entries().getLast().object().value())));
    }

    private static Optional<Attributes> wanted(Search request) {
        Attributes.Builder wanted = Attributes.builder();
        try {
            if (request.label() != null) {
                wanted.put(AttributeType.LABEL, Octets.wrap(request.label().getBytes(StandardCharsets.UTF_8)));
            }
            if (request.id() != null) {
                wanted.put(AttributeType.ID, Octets.ofHex(request.id()));
            }
            if (request.objectClass() != null) {
                wanted.put(ObjectClass.valueOf(constant(request.objectClass())));
            }
            if (request.keyType() != null) {
                wanted.put(KeyType.valueOf(constant(request.keyType())));
            }
            return Optional.of(wanted.build());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String constant(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private RouteResult<ObjectView> show(TokenSession session, ObjectHandle object, ApiCall<Nothing> call) {
        return ServingNode.hsm(
                access,
                hsm -> RouteResult.of(
                        session.use(
                                call.principal(),
                                call.deadlineNanos(),
                                it -> hsm.ask(it, new HsmRequest.GetPublicAttributes(session.handle(), object))),
                        attributes -> ObjectView.whole(object, attributes)));
    }

    /** Reads all objects first, so that a mistake in the request destroys none. */
    private static RouteResult<List<ObjectSummary>> targets(TokenAccess token, ApiCall<Destruction> call) {
        String with = call.request().with();
        List<String> handles = Stream.concat(
                        Stream.of(call.parameter("object")),
                        with == null ? Stream.empty() : Stream.of(with.split(",", -1)))
                .distinct()
                .toList();
        if (handles.size() > KeyGroup.MAX_OBJECTS) {
            return RouteResult.refused(
                    ProblemKind.TOO_LARGE, "A request can destroy at most " + KeyGroup.MAX_OBJECTS + " objects.");
        }
        return token.objects(handles)
                .then(objects -> objects.stream().allMatch(it -> it.attributes().flag(AttributeType.DESTROYABLE))
                        ? RouteResult.of(objects)
                        : new RouteResult.Refused<>(Problem.of(
                                Fault.ACTION_PROHIBITED,
                                "An object is marked as not destroyable. Nothing was destroyed.")));
    }

    private RouteResult<ChangeSummary> describeDestruction(
            TokenAccess token, List<ObjectSummary> objects, ApiCall<Destruction> call) {
        String words = KeyWords.list(
                objects.stream().map(object -> ObjectView.of(object).inWords()).toList());
        return TokenWords.describe(access, token.slot(), call, it -> "Destroy " + words + " in " + it.name());
    }

    /** The first object goes last, so that a key is still there to try again if the request fails on the way. */
    private static RouteResult<Done> destroy(TokenAccess token, List<ObjectSummary> objects) {
        RouteResult<Outcome.Unit> result = RouteResult.of(Outcome.Unit.UNIT);
        for (ObjectSummary object : objects.reversed()) {
            result = result.then(_ -> token.ask(session -> new HsmRequest.DestroyObject(session, object.object())));
        }
        return result.then(_ -> RouteResult.of(Done.DONE));
    }
}
