package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.keyring.ClusterKeyEvent;
import io.craton.hsm.core.keyring.ClusterKeys;
import io.craton.hsm.core.keyring.ClusterKeys.Added;
import io.craton.hsm.core.keyring.ClusterKeys.Decision;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.FinishRequest;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.KeyRing;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.RingKey;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.SealedWithOldKey;
import io.craton.hsm.ops.backup.BackupName;
import io.craton.hsm.ops.keyring.FormerKeyRemoval.Remainder;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows and replaces the cluster key. Responses contain only key IDs. */
public final class ClusterKeyResource {
    private final NodeAccess node;
    private final RotationBackups backups;

    public ClusterKeyResource(NodeAccess node) {
        this.node = node;
        this.backups = new RotationBackups(node);
    }

    /** A call to {@link KeyReplacement}, which fails without a quorum. */
    private interface ReplacementCall<R> {
        R ask(KeyReplacement replacement) throws UnavailableException;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(ClusterKeyApi.SHOW, _ -> ask(replacement -> view(replacement, null))),
                Route.of(ClusterKeyApi.BEGIN, _ -> ask(this::begin))
                        .describedAs(_ -> "Generate a new cluster key and send it to all nodes"),
                Route.of(ClusterKeyApi.ACTIVATE, _ -> ask(replacement -> after(replacement.activate(), replacement)))
                        .describedAs(_ -> "Start encrypting with the new cluster key"),
                Route.of(ClusterKeyApi.FINISH, call -> ask(replacement -> finish(call.request(), replacement)))
                        .describedBy(call -> ask(replacement -> describeFinish(call.request(), replacement))));
    }

    private ChangeSummary describeFinish(FinishRequest request, KeyReplacement replacement)
            throws UnavailableException {
        if (replacement.agreed().active().isPresent()) {
            requireOldKeySaved(request);
        }
        return ChangeSummary.of("Make a backup, and delete the old cluster keys: older backups can then be restored"
                + " only with a copy of them");
    }

    private KeyRing finish(FinishRequest request, KeyReplacement replacement) throws UnavailableException {
        List<BackupName> made = new ArrayList<>();
        Decision decision = replacement.finish(former -> {
            requireOldKeySaved(request);
            made.add(backups.beforeDeleting(former));
        });
        return decision instanceof Decision.Accepted
                ? view(
                        replacement,
                        backups.afterDeleting().orElseGet(made::getFirst).toString())
                : after(decision, replacement);
    }

    private void requireOldKeySaved(FinishRequest request) {
        if (!Boolean.TRUE.equals(request.oldKeySaved()) && backups.needOldKey()) {
            throw Refusal.conflict(
                            "The old key was not deleted, because the backups made so far need it. Copy a node's"
                                    + " key file, which has both keys now, to a safe place. Then confirm that you have saved it.")
                    .because(Problem.Cause.OLD_KEY_NEEDED);
        }
    }

    private <R> R ask(ReplacementCall<R> call) {
        try {
            return call.ask(node.serving().keyReplacement());
        } catch (ClusterKeyException e) {
            throw Refusal.conflict("The request failed: " + e.getMessage() + ".");
        } catch (UnavailableException e) {
            throw new Refusal(
                    ProblemKind.UNAVAILABLE,
                    "The request failed: " + e.getMessage() + ". Check the cluster keys before you try again.");
        }
    }

    private KeyRing begin(KeyReplacement replacement) throws UnavailableException {
        return after(replacement.begin(), replacement);
    }

    private KeyRing after(Decision decision, KeyReplacement replacement) throws UnavailableException {
        return switch (decision) {
            case Decision.Accepted(ClusterKeyEvent _) -> view(replacement, null);
            case Decision.Nothing() -> view(replacement, null);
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

    private KeyRing view(KeyReplacement replacement, @Nullable String backup) throws UnavailableException {
        ClusterKeys agreed = replacement.agreed();
        String first = replacement.first(agreed).toString();
        List<RingKey> keys = new ArrayList<>();
        keys.add(new RingKey(first, null, null));
        agreed.added()
                .forEach(key -> keys.add(
                        new RingKey(key.id().toHex(), List.copyOf(key.storedBy()), List.copyOf(key.usedBy()))));
        Decision finish = agreed.active().isEmpty() ? new Decision.Nothing() : replacement.tryFinish(agreed);
        return new KeyRing(
                agreed.active().map(Added::id).map(id -> id.toHex()).orElse(first),
                agreed.coming().map(Added::id).map(id -> id.toHex()).orElse(null),
                keys,
                replacement.left().stream().map(ClusterKeyResource::left).toList(),
                waitingFor(finish),
                finish instanceof Decision.Accepted || waitingFor(finish) != null ? backups.needOldKey() : null,
                backup);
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

    private static SealedWithOldKey left(Remainder remainder) {
        return new SealedWithOldKey(
                remainder.node(),
                remainder.group(),
                remainder.of().records(),
                remainder.of().snapshots(),
                remainder.of().logEntries());
    }
}
