package io.craton.hsm.ops.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.HsmRequest;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.ObjectQuery;
import io.craton.hsm.actors.admin.ObjectSummary;
import io.craton.hsm.actors.admin.Page;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.ops.api.Route.Done;
import io.craton.hsm.ops.api.Route.Nothing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists, shows and destroys the objects that a token session can see. */
final class ObjectResource {
    /**
     * @param label matches the whole label
     * @param labelPart matches part of the label, ignoring case
     * @param id matches the whole ID, in hexadecimal
     */
    record Search(
            @Nullable String label,
            @Nullable String labelPart,
            @Nullable String id,
            @Nullable String objectClass,
            @Nullable String keyType,
            @Nullable String cursor,
            @Nullable Integer limit) {}

    /** @param next the cursor of the next page; absent on the last */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Objects(List<ObjectView> objects, @Nullable String next) {}

    private final NodeAccess access;
    private final TokenSessions sessions;

    ObjectResource(NodeAccess access, TokenSessions sessions) {
        this.access = access;
        this.sessions = sessions;
    }

    List<Route<?, ?>> routes() {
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
                                Nothing.class,
                                Done.class,
                                call -> within(call, session -> object(call, handle -> destroy(session, handle, call))))
                        .describedBy(call -> within(
                                call, session -> object(call, handle -> describeDestruction(session, handle, call)))));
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
                                call.deadlineNanos(),
                                it -> hsm.ask(it, new HsmRequest.GetPublicAttributes(session.handle(), object))),
                        attributes -> ObjectView.whole(object, attributes)));
    }

    private RouteResult<ChangeSummary> describeDestruction(
            TokenSession session, ObjectHandle handle, ApiCall<Nothing> call) {
        return show(session, handle, call)
                .then(object -> TokenWords.describe(
                        access,
                        session.handle().slot(),
                        call,
                        token -> "Destroy " + object.inWords() + " in " + token.name()));
    }

    private RouteResult<Done> destroy(TokenSession session, ObjectHandle object, ApiCall<Nothing> call) {
        return ServingNode.hsm(
                access,
                hsm -> RouteResult.of(
                        session.use(
                                call.deadlineNanos(),
                                it -> hsm.ask(it, new HsmRequest.DestroyObject(session.handle(), object))),
                        _ -> Done.DONE));
    }
}
