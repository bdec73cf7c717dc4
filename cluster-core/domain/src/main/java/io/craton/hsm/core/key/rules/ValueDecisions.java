package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides when a version has no value. {@link ImportDecisions} gives it one again. Pure. */
public record ValueDecisions(TokenKeys keys) {
    /** For a version that was just stored without a value. Nothing can expire in it. */
    Decision<TokenEvent> marked(ObjectHandle main, Key.Content content) {
        return Decision.accepted(RotationRules.recording(keys.versionOf(main).with(content)), Result.NOTHING)
                .followedBy(softDeleted(main, false, 0));
    }

    /** Decides {@link KeyChange.RemoveValue}. */
    Decision<TokenEvent> remove(KeyAccess access, ObjectHandle main) {
        KeyUser by = access.by().user();
        return access.refusal(List.of(main), Right.CREATE, Right.DESTROY, Right.LIFECYCLE)
                .or(() -> keys.protection(List.of(main), by)
                        .or(() -> keys.loss(main, true, by.isOperator()))
                        .map(Decision::<TokenEvent>refused))
                .orElseGet(() -> keys.versionOf(main).hasValue()
                        ? keys.part(main)
                                .filter(it -> isImported(it)
                                        && ObjectRules.destroyable(it.attributes())
                                                .isDone())
                                .map(this::removed)
                                .orElseGet(() -> Decision.refused(KeyRefusal.NOT_DESTROYABLE))
                        : Decision.unchanged());
    }

    /** Erases one imported value whose time is up. Its owner can import it again, so no protection applies. */
    public Decision<TokenEvent> removeExpired(KeyClock clock) {
        TokenState state = keys.state();
        ObjectHandle object =
                state.lifecycles().states().firstExpired(clock.millis()).orElse(null);
        if (object == null
                || !clock.isAgreed()
                || !state.hasDataKey()
                || state.identity().isEmpty()
                || !state.lifecycles().conversion().isDone()) {
            return Decision.unchanged();
        }
        return keys.part(object)
                .filter(this::isImported)
                .map(this::removed)
                .orElseGet(Decision::unchanged)
                .followedBy(softDeleted(object, true, clock.millis()));
    }

    private boolean isImported(Part main) {
        return main.attributes().has(AttributeType.VENDOR_IMPORT_CHECK)
                && !main.isGenerated()
                && keys.state()
                        .lifecycles()
                        .states()
                        .of(main.handle())
                        .constraints()
                        .ofKey()
                        .isImportOnly()
                && keys.state()
                        .outline(main.handle())
                        .flatMap(StoredObject::material)
                        .isPresent();
    }

    private Decision<TokenEvent> removed(Part main) {
        ObjectHandle handle = main.handle();
        StoredObject before = keys.state().object(handle).orElseThrow();
        StoredObject emptied = keys.reader()
                .withAttributes(
                        new StoredObject(
                                handle, before.uid(), before.isPrivate(), before.attributes(), Optional.empty()),
                        main.attributes().toBuilder()
                                .put(
                                        AttributeType.VENDOR_IMPORT_CHECK,
                                        StableIdentity.importCheckOf(main.attributes(), keys.fingerprintOf(handle)))
                                .build());
        List<ObjectHandle> copies =
                keys.state().lifecycles().duplicates().copiesOf(handle).toList();
        TokenEvent event = new TokenEvent.KeyRotated(
                withParts(emptied).toList(),
                List.of(keys.versionOf(handle).with(Key.Content.REMOVED)),
                Optional.empty());
        return Decision.accepted(
                        event,
                        new Result.Objects(Stream.concat(keys.partsOf(handle).stream(), copies.stream())
                                .toList()))
                .followedBy(copies.isEmpty() ? Stream.empty() : Stream.of(new TokenEvent.PartsDestroyed(copies)));
    }

    /** The other parts of a version appear and vanish with its value, so nodes must drop them too. */
    Stream<StoredObject> withParts(StoredObject main) {
        return Stream.concat(
                Stream.of(main),
                keys.companionsOf(main.handle()).stream().flatMap(it -> keys.state().object(it.part()).stream()));
    }

    private Stream<TokenEvent> softDeleted(ObjectHandle object, boolean isDeleted, long nowMillis) {
        Constraints before = keys.state().lifecycles().states().of(object).constraints();
        Constraints after = new Constraints(
                before.ofKey(),
                KeyEdits.applied(List.of(new KeyEdit.SoftDeletion(isDeleted)), before.ofVersion(), nowMillis),
                before.editedMillis());
        return after.equals(before)
                ? Stream.empty()
                : Stream.of(new TokenEvent.ConstraintsChanged(
                        List.of(new TokenEvent.ConstraintsChanged.Entry(object, after)), isDeleted));
    }
}
