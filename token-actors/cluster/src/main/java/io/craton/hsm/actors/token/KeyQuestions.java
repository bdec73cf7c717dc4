package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.view.DueRotation;
import io.craton.hsm.actors.view.KeySummary;
import io.craton.hsm.core.audit.ObjectName;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.Duplicates;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.rotation.KeyVersion;
import io.craton.hsm.core.rotation.RotationRefusal;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers the questions about the versions of keys and for the inventory. Owned by the token actor; not thread-safe. */
final class KeyQuestions {
    /** Those that can be carried out come first, so the others do not block them. */
    private static final int MAX_DUE = 512;

    /** When to ask again while the nodes disagree about the time. */
    private static final long UNAGREED_MILLIS = 10_000;

    private KeyQuestions() {}

    static TokenReply answer(TokenKeys keys, TokenMessage.AboutKeys question) {
        return switch (question) {
            case TokenMessage.PlanSuccessor it -> RotationDecisions.plan(keys, it);
            case TokenMessage.ListVersions it -> versions(keys, it.key());
            case TokenMessage.ReadDuplicates it -> duplicates(keys.state(), it.key());
            case TokenMessage.ListDueRotations _ -> due(keys);
            case TokenMessage.ListInventory it -> inventory(keys, it);
        };
    }

    static TokenReply versions(TokenKeys keys, ObjectHandle key) {
        return keys.state().object(key).isEmpty()
                ? new TokenReply.RotationRefused(RotationRefusal.NO_SUCH_KEY)
                : new TokenReply.Versions(keys.ledger().seriesOf(keys.version(key)).stream()
                        .map(it -> keys.summary(it.key()))
                        .toList());
    }

    private static TokenReply duplicates(TokenState state, ObjectHandle key) {
        Duplicates known = state.lifecycles().duplicates();
        return state.object(key).isEmpty()
                ? new TokenReply.Refusal(Fault.OBJECT_HANDLE_INVALID)
                : new TokenReply.DuplicatesRead(known.copied().contains(key), known.backedUpTo());
    }

    private static TokenReply due(TokenKeys keys) {
        Collection<KeyVersion> all = keys.ledger().versions().values();
        if (!keys.time().isAgreed()) {
            return new TokenReply.DueRotations(
                    keys.token(), List.of(), keys.ledger().scheduled().findAny().map(_ -> UNAGREED_MILLIS));
        }
        long now = keys.time().millis();
        Set<ObjectHandle> staged = all.stream()
                .filter(it -> it.stage() == KeyVersion.Stage.STAGED)
                .map(KeyVersion::series)
                .collect(Collectors.toSet());
        return new TokenReply.DueRotations(
                keys.token(),
                all.stream()
                        .filter(it -> it.dueMillis().filter(due -> due <= now).isPresent())
                        .map(it -> new DueRotation(
                                it,
                                keys.part(it.key())
                                        .map(key ->
                                                ObjectName.of(key.attributes()).label())
                                        .orElse(""),
                                obstacle(keys, it, staged)))
                        .sorted(Comparator.comparing(
                                (DueRotation it) -> it.obstacle().isPresent()))
                        .limit(MAX_DUE)
                        .toList(),
                all.stream()
                        .flatMap(it -> it.dueMillis().stream())
                        .filter(due -> due > now)
                        .min(Comparator.naturalOrder())
                        .map(due -> due - now));
    }

    private static Optional<RotationRefusal> obstacle(TokenKeys keys, KeyVersion version, Set<ObjectHandle> staged) {
        if (staged.contains(version.series())) {
            return Optional.of(RotationRefusal.ALREADY_STAGED);
        }
        if (keys.stateOf(version.key()) != KeyState.ACTIVE) {
            return Optional.of(RotationRefusal.WRONG_STATE);
        }
        return keys.part(version.key()).isEmpty() ? Optional.of(RotationRefusal.NO_LOGIN) : Optional.empty();
    }

    private static TokenReply inventory(TokenKeys keys, TokenMessage.ListInventory it) {
        int limit = Math.clamp(it.limit(), 1, KeySummary.MAX_PAGE);
        Iterator<StoredObject> rest =
                keys.state().objects().tailMap(it.after(), false).values().iterator();
        List<KeySummary> found = new ArrayList<>();
        ObjectHandle reached = it.after();
        for (int looked = 0;
                rest.hasNext() && looked < TokenAdministration.MAX_SCANNED && found.size() < limit;
                looked++) {
            StoredObject object = rest.next();
            reached = object.handle();
            if (keys.isListed(object)) {
                found.add(keys.summary(reached));
            }
        }
        return new TokenReply.Inventory(keys.token(), List.copyOf(found), reached, !rest.hasNext());
    }
}
