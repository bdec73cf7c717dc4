package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import java.util.List;
import java.util.Optional;

/** Lists and shows keys. */
public final class KeyDetailResource {

    private final NodeAccess node;
    private final TokenSessions sessions;
    private final boolean isApprovedMode;

    public KeyDetailResource(NodeAccess node, TokenSessions sessions, boolean isApprovedMode) {
        this.node = node;
        this.sessions = sessions;
        this.isApprovedMode = isApprovedMode;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.KEY_LIST,
                        KeyListing.KeySearch.class,
                        KeyListing.KeyList.class,
                        call -> TokenAccess.of(
                                node,
                                sessions,
                                call,
                                access -> new KeyListing(access, call.request(), now(access)).list())),
                new Route<>(
                        AdminOperation.KEY_SHOW,
                        Route.Nothing.class,
                        KeyDetails.class,
                        call -> TokenAccess.withKey(node, sessions, call, this::show)));
    }

    private KeyEntry.Circumstances now(TokenAccess access) {
        return KeyEntry.Circumstances.of(access.admin(), isApprovedMode);
    }

    private RouteResult<KeyDetails> show(TokenAccess access, ObjectSummary object) {
        return access.groupOf(object)
                .then(group -> access.objects(
                        group.handles().stream().map(KeyEntry::handle).toList()))
                .then(objects -> RouteResult.of(new KeyGroup(objects)))
                .then(group -> KeyDetails.of(
                        access,
                        group,
                        now(access),
                        permitted(access.slot(), group.main().attributes())));
    }

    private Optional<List<String>> permitted(SlotId slot, Attributes key) {
        return node.applications()
                .map(registry -> registry.permitted(slot, key).stream()
                        .map(RegisteredApplication::name)
                        .toList());
    }
}
