package io.craton.hsm.ops.route.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.keyring.ClusterKeyEvent;
import io.craton.hsm.core.keyring.ClusterKeys;
import io.craton.hsm.core.keyring.ClusterKeys.Added;
import io.craton.hsm.core.keyring.ClusterKeys.Decision;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.keyring.FormerKeyRemoval.Remainder;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows and replaces the cluster key. Responses contain only key IDs. */
public final class ClusterKeyResource {
    private final NodeAccess node;

    public ClusterKeyResource(NodeAccess node) {
        this.node = node;
    }

    /**
     * @param active the key that seals new data
     * @param coming the key that is being distributed to the nodes, if any
     * @param keys oldest first
     * @param left the data still sealed with old keys, by node and group; empty until every node uses only the active
     *     key
     * @param waitingFor why the old keys cannot be deleted yet; absent if they can, or if there are none
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Keys(
            String active,
            @Nullable String coming,
            List<Key> keys,
            List<Left> left,
            @Nullable String waitingFor) {}

    /**
     * @param storedBy the nodes that have the key in their key ring; absent for the first key, which all nodes have
     * @param usedBy the nodes that seal only with this key; absent for the first key
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Key(
            String id,
            @Nullable List<String> storedBy,
            @Nullable List<String> usedBy) {}

    /**
     * @param records the number of events, snapshots and state parts sealed with an old key
     * @param snapshots the number of replica snapshots that may contain such records
     * @param logEntries the number of log entries up to the last one with such a record
     */
    record Left(String node, String group, long records, long snapshots, long logEntries) {}

    /** A call to {@link KeyReplacement}, which fails without a quorum. */
    private interface ReplacementCall<R> {
        R ask(KeyReplacement replacement) throws UnavailableException;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.CLUSTER_KEY_SHOW, Nothing.class, Keys.class, _ -> ask(ClusterKeyResource::view)),
                new Route<>(AdminOperation.CLUSTER_KEY_BEGIN, Nothing.class, Keys.class, _ -> ask(this::begin))
                        .describedAs(_ -> "Generate a new cluster key and send it to all nodes"),
                new Route<>(
                                AdminOperation.CLUSTER_KEY_ACTIVATE,
                                Nothing.class,
                                Keys.class,
                                _ -> ask(replacement -> after(replacement.activate(), replacement)))
                        .describedAs(_ -> "Start encrypting with the new cluster key"),
                new Route<>(
                                AdminOperation.CLUSTER_KEY_FINISH,
                                Nothing.class,
                                Keys.class,
                                _ -> ask(replacement -> after(replacement.finish(), replacement)))
                        .describedAs(
                                _ ->
                                        "Delete the old cluster keys: older backups can then be restored only with a copy of them"));
    }

    private <R> R ask(ReplacementCall<R> call) {
        try {
            return call.ask(ServingNode.require(node.keys()));
        } catch (ClusterKeyException e) {
            throw Refusal.conflict("The request failed: " + e.getMessage() + ".");
        } catch (UnavailableException e) {
            throw new Refusal(
                    ProblemKind.UNAVAILABLE,
                    "The request failed: " + e.getMessage() + ". Check the cluster keys before you try again.");
        }
    }

    private Keys begin(KeyReplacement replacement) throws UnavailableException {
        return after(replacement.begin(), replacement);
    }

    private static Keys after(Decision decision, KeyReplacement replacement) throws UnavailableException {
        return switch (decision) {
            case Decision.Accepted(ClusterKeyEvent _) -> view(replacement);
            case Decision.Nothing() -> view(replacement);
            case Decision.Refused(var reason) -> throw Refusal.conflict(words(reason));
            case Decision.Lacking(List<String> nodes) ->
                throw Refusal.conflict(
                        "These nodes do not have the new key yet, or have used it exclusively for less than a minute: "
                                + String.join(", ", nodes) + ".");
            case Decision.Remaining(List<String> where) -> throw Refusal.conflict(remaining(where));
        };
    }

    private static String words(ClusterKeys.Refusal reason) {
        return switch (reason) {
            case CHANGE_UNDER_WAY -> "A new key is already being distributed. Activate it first.";
            case RING_FULL -> "The key ring is full (" + (ClusterKeys.MAX_ADDED + 1) + " keys).";
            case NO_NEW_KEY ->
                "This node's key file is read-only and has no new key. Finish any earlier replacement, append 32 random"
                        + " bytes to the active key in the credential or Secret of every node, and try again.";
            case NOTHING_BEGUN -> "There is no new key. Run 'craton-admin cluster key begin' first.";
        };
    }

    private static Keys view(KeyReplacement replacement) throws UnavailableException {
        ClusterKeys agreed = replacement.agreed();
        String first = replacement.first(agreed).toString();
        List<Key> keys = new ArrayList<>();
        keys.add(new Key(first, null, null));
        agreed.added()
                .forEach(key ->
                        keys.add(new Key(key.id().toHex(), List.copyOf(key.storedBy()), List.copyOf(key.usedBy()))));
        return new Keys(
                agreed.active().map(Added::id).map(id -> id.toHex()).orElse(first),
                agreed.coming().map(Added::id).map(id -> id.toHex()).orElse(null),
                keys,
                replacement.left().stream().map(ClusterKeyResource::left).toList(),
                agreed.active().isEmpty() ? null : waitingFor(replacement.tryFinish(agreed)));
    }

    private static @Nullable String waitingFor(Decision finish) {
        return switch (finish) {
            case Decision.Lacking(List<String> nodes) ->
                "Data is encrypted again once every node has used the new key for a minute. Not yet: "
                        + String.join(", ", nodes) + ".";
            case Decision.Remaining(List<String> where) -> remaining(where);
            case Decision.Accepted _, Decision.Nothing _, Decision.Refused _ -> null;
        };
    }

    private static String remaining(List<String> where) {
        return "Data is still sealed with an old key: " + String.join("; ", where)
                + ". The sessions of a node that has crashed count until their applications return, or for 15 minutes.";
    }

    private static Left left(Remainder remainder) {
        return new Left(
                remainder.node(),
                remainder.group(),
                remainder.of().records(),
                remainder.of().snapshots(),
                remainder.of().logEntries());
    }
}
