package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.key.Deletion;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.ObjectList;
import io.craton.hsm.ops.api.key.ObjectSearch;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Lists, shows and destroys single PKCS#11 objects. */
final class ObjectResource {
    private static final int MAX_DESTROYED = 16;

    private final KeyRoutes routes;

    ObjectResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.LIST_OBJECTS, ObjectResource::search),
                routes.direct(
                        KeyApi.SHOW_OBJECT,
                        call -> KeyRecords.whole(
                                call.keys().object(handle(call.api().parameter("object"))))),
                routes.planned(KeyApi.DESTROY_OBJECTS, ObjectResource::destroy));
    }

    private static ObjectHandle handle(String text) {
        return Parameters.object(text)
                .orElseThrow(() -> new Refusal(ProblemKind.NOT_FOUND, "There is no such object."));
    }

    private static ObjectList search(KeyCall<ObjectSearch> call) {
        ObjectSearch request = call.request();
        ObjectQuery query = new ObjectQuery(
                TokenObject.filter(request.label(), request.id(), request.objectClass(), request.keyType()),
                Objects.requireNonNullElse(request.labelPart(), ""),
                Cursor.position(
                                request.cursor(),
                                new ObjectHandle(0),
                                text -> Parameters.object(text).orElseThrow(IllegalArgumentException::new))
                        .orElseThrow(Cursor::invalid),
                Cursor.limit(request.limit()).orElseThrow(Cursor::invalid));
        ObjectPage page = call.keys().objects(query);
        return new ObjectList(
                page.objects().stream()
                        .map(TokenObject::of)
                        .map(KeyRecords::brief)
                        .toList(),
                page.isLast() ? null : Cursor.of(KeyWording.handle(page.reached())));
    }

    /** An operator may destroy a whole version even while its key waits for its deletion. */
    private static Plan<Deletion.Destroyed> destroy(KeyCall<Deletion.DestroyObjects> call) {
        String with = call.request().with();
        List<ObjectHandle> handles = Stream.concat(
                        Stream.of(call.api().parameter("object")),
                        with == null ? Stream.empty() : Stream.of(with.split(",", -1)))
                .map(ObjectResource::handle)
                .distinct()
                .toList();
        if (handles.size() > MAX_DESTROYED) {
            throw new Refusal(ProblemKind.TOO_LARGE, "A request can destroy at most " + MAX_DESTROYED + " objects.");
        }
        List<TokenObject> objects = call.keys().requireDestroyable(handles);
        String words = KeyRecords.partsInWords(objects);
        String label = Wording.quote(call.keys().tokenLabel());
        String undoing = DeletedKeyResource.undoing(call.keys());
        boolean isWholeVersion = call.keys()
                .lookUp(new KeySelector.WithHandle(handles.getFirst()))
                .filter(key -> Set.copyOf(key.selectedVersion().handles()).equals(Set.copyOf(handles)))
                .isPresent();
        return new Plan<>(token -> "Destroy " + words + " in " + token, "", () -> {
            if (isWholeVersion) {
                call.keys().change(KeyTarget.of(handles.getFirst()), new KeyChange.Destroy(false));
            } else {
                call.keys().destroyObjects(objects);
            }
            return new Deletion.Destroyed(
                    handles.stream().map(KeyWording::handle).toList(),
                    List.of(),
                    "Destroyed " + words + " in token " + label + ". " + undoing);
        });
    }
}
