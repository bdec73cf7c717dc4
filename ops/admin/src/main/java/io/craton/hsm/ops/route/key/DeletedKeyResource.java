package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedPage;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.Deletion;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import io.craton.hsm.ops.route.token.TokenWording;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lists deleted keys and secrets, brings them back and erases them. */
final class DeletedKeyResource {
    /** The deleted keys that the refusal of an ambiguous name lists. */
    private static final int MAX_NAMED = 5;

    private final KeyRoutes routes;

    DeletedKeyResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.LIST_DELETED, call -> list(routes.asUser(call))),
                routes.planned(KeyApi.UNDELETE, call -> undelete(routes.asUser(call))),
                routes.planned(KeyApi.PURGE, call -> purge(routes.asUser(call))));
    }

    /** A sentence that says whether a deletion in this token can be undone. */
    static String undoing(KeyService keys) {
        int days = keys.keepDeletedDays();
        return days == 0
                ? "This cannot be undone."
                : "An operator can undelete it for " + Wording.count(days, "day") + ".";
    }

    private static Deletion.DeletedList list(KeyCall<Deletion.Search> call) {
        Deletion.Search request = call.request();
        ObjectHandle after = Cursor.position(
                        request.cursor(),
                        FoundObjects.START,
                        text -> Parameters.object(text).orElseThrow(IllegalArgumentException::new))
                .orElseThrow(Cursor::invalid);
        DeletedPage page = read(
                call,
                Optional.ofNullable(request.label()),
                after,
                Cursor.limit(request.limit()).orElseThrow(Cursor::invalid));
        return new Deletion.DeletedList(
                call.keys().tokenLabel(),
                call.keys().keepDeletedDays(),
                page.entries().stream().map(DeletedKeyResource::view).toList(),
                page.isLast() ? null : Cursor.of(KeyWording.handle(page.reached())));
    }

    private static DeletedPage read(KeyCall<?> call, Optional<String> name, ObjectHandle after, int limit) {
        List<DeletedPage.Entry> found = new ArrayList<>();
        DeletedPage last = call.keys().deleted(name, after, page -> {
            found.addAll(page.entries());
            return found.size() < limit;
        });
        return found.size() <= limit
                ? new DeletedPage(found, last.reached(), last.isLast())
                : new DeletedPage(
                        found.subList(0, limit), found.get(limit - 1).main().handle(), false);
    }

    private static Deletion.DeletedKey view(DeletedPage.Entry it) {
        return new Deletion.DeletedKey(
                KeyWording.handle(it.main().handle()),
                it.name(),
                what(it.main()),
                it.objects(),
                Instant.ofEpochMilli(it.by().atMillis()),
                it.by().user().name(),
                Instant.ofEpochMilli(it.eraseMillis()));
    }

    private static String what(Key.Part main) {
        if (main.aliasOf().isPresent()) {
            return "alias";
        }
        String kind = main.kind() == NameKind.SECRET
                ? "secret"
                : main.attributes()
                        .objectClass()
                        .map(KeyWording::word)
                        .orElse("object")
                        .replace('-', ' ');
        return (KeySpec.describe(main.attributes()) + " " + kind).strip();
    }

    private static String inWords(DeletedPage.Entry it) {
        return "the deleted " + what(it.main()) + " " + Wording.quote(it.name()) + " (handle "
                + KeyWording.handle(it.main().handle()) + ")";
    }

    private static DeletedPage.Entry find(KeyCall<?> call) {
        List<DeletedPage.Entry> found = switch (call.selector()) {
            case KeySelector.WithHandle(ObjectHandle handle) ->
                read(call, Optional.empty(), new ObjectHandle(handle.value() - 1), 1).entries().stream()
                        .filter(it -> it.main().handle().equals(handle))
                        .toList();
            case KeySelector.Named it -> named(call, it);
            case KeySelector _ -> throw Refusal.malformed("Select a deleted key by its name or its handle.");
        };
        if (found.size() > 1) {
            throw new Refusal(
                    ProblemKind.AMBIGUOUS_NAME,
                    found.size() + " deleted keys have this name. Select one by its handle: "
                            + found.reversed().stream()
                                    .limit(MAX_NAMED)
                                    .map(it -> KeyWording.handle(it.main().handle()) + " for the " + what(it.main())
                                            + " deleted at "
                                            + Periods.time(it.by().atMillis()))
                                    .collect(Collectors.joining(", "))
                            + ".");
        }
        return found.stream()
                .findFirst()
                .orElseThrow(() -> new Refusal(ProblemKind.NOT_FOUND, KeyRefusal.NOT_AMONG_DELETED.text()));
    }

    /** A public key or certificate that was deleted apart from its key comes back with that, so the name means the key. */
    private static List<DeletedPage.Entry> named(KeyCall<?> call, KeySelector.Named name) {
        DeletedPage page = read(call, Optional.of(name.name()), FoundObjects.START, Integer.MAX_VALUE);
        if (!page.isLast()) {
            throw Refusal.conflict(
                    "The token has too many deleted keys to search them by name. Select one by its handle.");
        }
        List<DeletedPage.Entry> all = page.entries().stream()
                .filter(it -> name.kind() == NameKind.KEY || it.main().kind() == name.kind())
                .toList();
        List<DeletedPage.Entry> withValues = all.stream()
                .filter(it ->
                        !it.main().is(ObjectClass.PUBLIC_KEY) && !it.main().is(ObjectClass.CERTIFICATE))
                .toList();
        return withValues.isEmpty() ? all : withValues;
    }

    private static Plan<KeyChanged> undelete(KeyCall<Deletion.Undelete> call) {
        Optional<String> name = Optional.ofNullable(call.request().label()).filter(it -> !it.isEmpty());
        name.ifPresent(NameRules::check);
        DeletedPage.Entry deleted = find(call);
        Attributes returning = deleted.namedAs(name.orElse(deleted.name()));
        String as = name.map(it -> " as " + Wording.quote(it)).orElse("");
        String access = TokenWording.clause(
                "existing grants give access to",
                call.permitted(returning).orElse(List.of()).stream()
                        .map(RegisteredApplication::name)
                        .toList());
        return new Plan<>(
                token -> "Bring back " + inWords(deleted) + as + " in " + token + access, basis(deleted), () -> {
                    Key key = undelete(call.keys(), deleted, name);
                    return KeyRecords.changed(key, "Brought back " + call.keys().inWords(key) + access + ".");
                });
    }

    private static Key undelete(KeyService keys, DeletedPage.Entry deleted, Optional<String> name) {
        try {
            return keys.changed(KeyTarget.of(deleted.main().handle()), new KeyChange.Undelete(name));
        } catch (Refusal refusal) {
            if (refusal.is(KeyRefusal.NAME_TAKEN)
                    && name.isEmpty()
                    && StableIdentity.permanentNameOf(deleted.main().attributes())
                            .isEmpty()) {
                throw Refusal.conflict("Another key has the name " + Wording.quote(deleted.name())
                        + " now. Give the deleted key a new name as you undelete it, or rename the other one.");
            }
            if (refusal.is(KeyRefusal.NAME_TAKEN) || refusal.is(KeyRefusal.ID_TAKEN)) {
                throw Refusal.conflict(
                        "Another key has the name or the ID that this one would have. Choose a free name, or destroy the other key first.");
            }
            throw refusal;
        }
    }

    private static Plan<Deletion.Destroyed> purge(KeyCall<Empty> call) {
        DeletedPage.Entry deleted = find(call);
        return new Plan<>(
                token -> "Erase " + inWords(deleted) + " in " + token + " permanently",
                basis(deleted),
                () -> new Deletion.Destroyed(
                        call
                                .keys()
                                .change(KeyTarget.of(deleted.main().handle()), new KeyChange.Erase())
                                .objects()
                                .stream()
                                .map(KeyWording::handle)
                                .toList(),
                        List.of(),
                        "Erased " + inWords(deleted) + ". Backups of the cluster still contain it."));
    }

    /** An approval does not hold for a later deletion of the same key. */
    private static Object basis(DeletedPage.Entry deleted) {
        return List.of(deleted.main().handle(), deleted.by().atMillis());
    }
}
