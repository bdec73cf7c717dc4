package io.craton.hsm.core.token;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.repeat.RememberedRequest;
import io.craton.hsm.core.repeat.RememberedRequest.KeyLeft;
import io.craton.hsm.core.usage.UsageLedger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Applies the events about keys. Never fails, because a persisted event must always apply. */
final class KeyEvolution {
    private KeyEvolution() {}

    static TokenState changed(TokenState state, TokenEvent.KeyEvent event) {
        KeyLifecycles keys = state.lifecycles();
        TokenState next = switch (event) {
            case TokenEvent.PartsRecorded it -> state.withLifecycles(keys.withParts(it.parts()));
            case TokenEvent.PartsDestroyed it -> TokenEvolution.without(state, it.objects());
            case TokenEvent.ObjectsDeleted it -> DeletedObjects.deleted(state, it.deletion());
            case TokenEvent.ObjectsUndeleted it -> DeletedObjects.undeleted(state, it);
            case TokenEvent.DeletionsErased it -> DeletedObjects.erased(state, it.deletions());
            case TokenEvent.CopyLinked it -> evolve(state, it);
            case TokenEvent.OriginalReplaced it -> evolve(state, it);
            case TokenEvent.AuthorsRecorded it -> evolve(state, it);
            case TokenEvent.Converted it -> state.withObjects(it.objects()).withLifecycles(keys.with(it.progress()));
            case TokenEvent.KeyRotated it -> keyRotated(state, it);
            case TokenEvent.KeyStatesChanged it -> evolve(state, it);
            case TokenEvent.HoldChanged it -> evolve(state, it);
            case TokenEvent.ConstraintsChanged it -> evolve(state, it);
            case TokenEvent.SettingsChanged it -> state.withLifecycles(keys.with(it.settings()));
            case TokenEvent.AttributesChanged it -> state.withObjects(it.objects());
            case TokenEvent.LimitsChanged it -> evolve(state, it.change());
            case TokenEvent.DeletionScheduled it ->
                state.withLifecycles(keys.with(keys.versions().withDeletion(it.series(), it.deletion())));
            case TokenEvent.Duplicated it ->
                state.withLifecycles(keys.with(keys.duplicates().with(it.object(), it.isBackup())));
            case TokenEvent.DeviceLedgerChanged it ->
                state.withLifecycles(keys.with(keys.devices().with(it.device(), it.noted(), it.forgotten())));
            case TokenEvent.ObjectFetched it -> state.withUsage(state.usage().withFetched(it.object()));
            case TokenEvent.KeysOutdated _ -> state.restamped();
            case TokenEvent.RequestRemembered it -> evolve(state, it);
            case TokenEvent.KeyRequestDone it ->
                TokenEvolution.remember(state, it.cause(), new Result.Objects(it.objects()));
        };
        return event.revoked().isEmpty() ? next : next.restamped();
    }

    private static TokenState keyRotated(TokenState state, TokenEvent.KeyRotated it) {
        List<ObjectHandle> created = it.objects().stream()
                .map(StoredObject::handle)
                .filter(handle -> !state.objects().containsKey(handle))
                .toList();
        UsageLedger usage =
                it.creator().map(by -> state.usage().withCreated(created, by)).orElse(state.usage());
        TokenState next = TokenEvolution.stored(state.withUsage(usage), it.objects());
        return next.withLifecycles(next.lifecycles().withVersions(it.versions()));
    }

    private static TokenState evolve(TokenState state, TokenEvent.CopyLinked it) {
        KeyLifecycles keys = state.lifecycles();
        keys = keys.with(keys.duplicates().linked(it.copy(), Optional.of(it.original())));
        for (ObjectHandle source : it.inheritsFrom()) {
            keys = keys.inherited(source, it.copy());
        }
        return state.withLifecycles(keys);
    }

    private static TokenState evolve(TokenState state, TokenEvent.OriginalReplaced it) {
        KeyLifecycles keys = state.lifecycles().withHeirOf(it.original());
        return state.withLifecycles(
                state.objects().containsKey(it.original()) ? keys : keys.withoutRecordOf(it.original()));
    }

    private static TokenState evolve(TokenState state, TokenEvent.AuthorsRecorded it) {
        KeyStates states = state.lifecycles().states();
        for (ObjectHandle object : it.objects()) {
            states = states.with(object, states.of(object).with(it.authors()));
        }
        return state.withLifecycles(state.lifecycles().with(states));
    }

    private static TokenState evolve(TokenState state, TokenEvent.KeyStatesChanged it) {
        return recorded(state, it.keys(), state.lifecycles().states().with(it.keys(), it.change(), it.effect()));
    }

    private static TokenState evolve(TokenState state, TokenEvent.HoldChanged it) {
        return recorded(state, it.objects(), state.lifecycles().states().with(it.objects(), it.hold(), it.isPlaced()));
    }

    /** Events of version 1.0.0 can name an original that no longer exists. Its record stays until its copies are converted. */
    private static TokenState recorded(TokenState state, List<ObjectHandle> changed, KeyStates after) {
        KeyLifecycles keys = state.lifecycles().with(after);
        for (ObjectHandle key : changed) {
            if (state.outline(key).isEmpty() && !after.destroyed().containsKey(key)) {
                keys = keys.with(
                        after.records().containsKey(key)
                                ? keys.duplicates().with(key, false)
                                : keys.duplicates().without(key));
            }
        }
        return state.withLifecycles(keys);
    }

    private static TokenState evolve(TokenState state, TokenEvent.ConstraintsChanged event) {
        KeyStates states = state.lifecycles().states();
        for (TokenEvent.ConstraintsChanged.Entry entry : event.entries()) {
            states = states.with(entry.object(), entry.constraints());
        }
        return state.withLifecycles(state.lifecycles().with(states));
    }

    private static TokenState evolve(TokenState state, LimitEvent event) {
        TokenState next = state.withLifecycles(
                state.lifecycles().with(state.lifecycles().limits().after(event)));
        return event instanceof LimitEvent.KeyUpdated it
                        && state.object(it.handle()).isEmpty()
                ? state
                : next;
    }

    /** @param state includes the other events of the change */
    private static TokenState evolve(TokenState state, TokenEvent.RequestRemembered it) {
        KeyLifecycles keys = state.lifecycles();
        Optional<KeyLeft> key = it.target()
                .filter(state.objects()::containsKey)
                .or(() -> it.objects().stream()
                        .filter(state.objects()::containsKey)
                        .findFirst()
                        .map(first -> it.objects().contains(keys.mainOf(first)) ? keys.mainOf(first) : first))
                .map(selected -> left(selected, keys.seriesOf(keys.mainOf(selected))));
        RememberedRequest request = new RememberedRequest(it.signature(), it.atMillis(), it.objects(), key);
        return state.withLifecycles(state.lifecycles()
                .with(state.lifecycles()
                        .requests()
                        .with(state.catalog().salt(), it.caller(), it.id(), request, it.keptFromMillis())));
    }

    private static KeyLeft left(ObjectHandle selected, List<VersionRecord> versions) {
        VersionRecord current = versions.stream()
                .filter(it -> it.stage() == Key.Stage.CURRENT)
                .findFirst()
                .orElseGet(versions::getLast);
        ObjectHandle newest = versions.stream()
                .map(VersionRecord::key)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new KeyLeft(selected, current.key(), newest);
    }
}
