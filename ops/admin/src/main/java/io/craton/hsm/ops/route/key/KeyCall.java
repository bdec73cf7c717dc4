package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.usage.KeyStatistics;
import io.craton.hsm.core.usage.RecentKeyUse;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.route.token.TokenWording;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A call to a key route, with the caller's key service for the token that it names. */
record KeyCall<Q>(ApiCall<Q> api, NodeAccess node, KeyService keys) {
    Q request() {
        return api.request();
    }

    KeySelector selector() {
        return KeySelector.parse(api.parameter("key"));
    }

    /** The key or secret that the path names. */
    Key key() {
        KeySelector selector = selector();
        try {
            return keys.find(selector);
        } catch (Refusal refusal) {
            if (refusal.is(Fault.OBJECT_HANDLE_INVALID)
                    && selector instanceof KeySelector.Named it
                    && it.kind() == NameKind.KEY
                    && keys.secrets().lookUp(it.name()).isPresent()) {
                throw Refusal.of(Fault.OBJECT_HANDLE_INVALID, refusal.getMessage() + " A secret has this name.")
                        .because(Problem.Cause.NAME_OF_SECRET);
            }
            throw refusal;
        }
    }

    AdminService admin() {
        return node.serving().admin();
    }

    /** The summary for approvers, given the name of the token. It holds only for the token that is in the slot now. */
    ChangeSummary summary(UnaryOperator<String> words) {
        return TokenWording.of(node, keys.slot(), api).summary(token -> words.apply(token.name()));
    }

    /**
     * Refuses an approved call that would now do something else. A name can come to mean another key after the approval
     * was checked.
     */
    void requireAsApproved(Supplier<ChangeSummary> change) {
        api.clearance().requireAsApproved(change);
    }

    /** The daily uses and recent users of each part of a version. */
    List<RecentKeyUse> histories(Key.Version version) {
        return Refusal.valueOf(admin().keyStatistics().of(keys.slot(), version.handles(), true, api.deadlineNanos()))
                .values()
                .stream()
                .map(KeyStatistics::history)
                .toList();
    }

    /** The applications whose grants allow them to use a key; empty while the node starts. */
    Optional<List<RegisteredApplication>> permitted(Attributes key) {
        return node.ifServing(ServingServices::applications).map(registry -> registry.permitted(keys.slot(), key));
    }

    static boolean isSet(@Nullable Boolean flag) {
        return Boolean.TRUE.equals(flag);
    }
}
