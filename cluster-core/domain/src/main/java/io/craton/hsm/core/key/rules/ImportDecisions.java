package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.aws.PendingImport;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides an import in two steps. The value goes into the version that waits for it, so all its restrictions stay. */
record ImportDecisions(KeyTransaction transaction, KeyCommand.Create command) {
    /** Besides its texts, its identity and its usages, a version keeps these whatever the calling node has sent. */
    private static final List<AttributeType> KEPT = List.of(
            AttributeType.LABEL,
            AttributeType.VENDOR_OWNER,
            AttributeType.VENDOR_KEY_VERSION,
            AttributeType.START_DATE,
            AttributeType.END_DATE,
            AttributeType.VENDOR_START_TIME,
            AttributeType.VENDOR_END_TIME,
            AttributeType.VENDOR_METADATA,
            AttributeType.MODIFIABLE,
            AttributeType.DESTROYABLE,
            AttributeType.COPYABLE);

    Outcome<Result> announce(Attributes key) {
        return transaction
                .createAs(command, given -> PendingImport.announced(given, key))
                .flatMap(created -> transaction.withoutValue(created, Key.Content.AWAITED));
    }

    /** The result lists the main part of the version, and a new public key. */
    Outcome<Result> fill(ObjectHandle part) {
        TokenKeys keys = transaction.access().keys();
        ObjectHandle main = keys.mainOf(part);
        if (keys.hasValue(main)) {
            return transaction
                    .step(main, now -> ifSameValue(now, main, _ -> Decision.unchanged()))
                    .flatMap(_ -> renew(main))
                    .map(_ -> new Result.Objects(List.of(main)));
        }
        return transaction
                .step(
                        main,
                        now -> KeyTransaction.authored(now, ifSameValue(now, main, whole -> stored(now, main, whole))))
                .map(filled -> {
                    enable(main);
                    return filled;
                });
    }

    /** A version that has the value only gets the new expiry. An earlier one would erase a value that may be protected. */
    private Outcome<Result> renew(ObjectHandle main) {
        TokenKeys keys = transaction.access().keys();
        List<KeyEdit> expiry =
                edits().stream().filter(KeyEdit.OfVersion.class::isInstance).toList();
        VersionConstraints before =
                keys.state().lifecycles().states().of(main).constraints().ofVersion();
        VersionConstraints after =
                KeyEdits.applied(expiry, before, transaction.clock().millis());
        if (after.equals(before)) {
            return Outcome.done(Result.NOTHING);
        }
        return Outcome.enforce(keys.protection(List.of(main), command.by().user())
                        .filter(_ -> after.deletionMillis() < before.deletionMillis()))
                .flatMap(_ -> transaction.apply(main, new KeyChange.Edit(expiry, false)));
    }

    private List<KeyEdit> edits() {
        return Stream.concat(Stream.of(new KeyEdit.SoftDeletion(false)), command.creation().edits().stream())
                .toList();
    }

    /** As at AWS. If another application or an operator has disabled the key, it stays so. */
    private void enable(ObjectHandle main) {
        TokenKeys keys = transaction.access().keys();
        if (!keys.isOfOtherVersion(main)
                && keys.state().lifecycles().states().of(main).holds().contains(KeyHold.APPLICATION)) {
            var _ = transaction.apply(main, new KeyChange.SetHold(KeyHold.APPLICATION, false));
        }
    }

    /** @param then gets the attributes that the version would have with the value */
    private Decision<TokenEvent> ifSameValue(
            KeyAccess access, ObjectHandle main, Function<Attributes, Decision<TokenEvent>> then) {
        TokenKeys keys = access.keys();
        List<StoredObject> given = keys.numbered(command.objects());
        List<Part> parts = keys.read(given);
        Part waiting = keys.part(main).orElse(null);
        if (waiting == null || parts.isEmpty() || parts.size() < given.size()) {
            return Decision.refused(KeyRefusal.NO_LOGIN);
        }
        Attributes whole = completed(parts.getFirst().attributes(), waiting);
        return access.refusal(List.of(main), Right.CREATE, Right.DESTROY)
                .or(() -> obstacle(
                                access, waiting, parts.getFirst(), keys.reader().fingerprint(given.getFirst()))
                        .or(() -> EditDecisions.sizeProblem(whole))
                        .map(Decision::<TokenEvent>refused))
                .orElseGet(() -> then.apply(whole));
    }

    private static Optional<KeyRefusal> obstacle(
            KeyAccess access, Part waiting, Part value, Optional<Octets> fingerprint) {
        TokenKeys keys = access.keys();

        if (!Stream.of(AttributeType.CLASS, AttributeType.PRIVATE)
                .allMatch(type ->
                        waiting.attributes().get(type).equals(value.attributes().get(type)))) {
            return Optional.of(KeyRefusal.OTHER_KIND);
        }
        Octets check = keys.hasValue(waiting.handle())
                ? StableIdentity.importCheckOf(waiting.attributes(), keys.fingerprintOf(waiting.handle()))
                : waiting.attributes().bytes(AttributeType.VENDOR_IMPORT_CHECK).orElse(null);
        if (check == null) {
            // Whoever supplies the first value chooses what the name stands for.
            return keys.state()
                    .lifecycles()
                    .stopByOperator(waiting.handle())
                    .filter(_ -> !access.by().user().isOperator());
        }
        // A key in a device has no fingerprint.
        boolean isSame = check.equals(StableIdentity.importCheckOf(value.attributes(), fingerprint))
                || StableIdentity.importCheckOf(value.attributes()).equals(Optional.of(check));
        return isSame ? Optional.empty() : Optional.of(KeyRefusal.OTHER_VALUE);
    }

    private static Attributes completed(Attributes value, Part waiting) {
        Attributes before = waiting.attributes();
        Attributes.Builder whole = StableIdentity.inherited(KeyEdits.describedLike(before, value), before).toBuilder();
        Stream.concat(KEPT.stream(), KeyPurpose.USAGES.stream())
                .forEach(type -> before.get(type).ifPresent(it -> whole.put(type, it)));
        if (!before.has(AttributeType.VENDOR_OWNER)) {
            whole.remove(AttributeType.VENDOR_OWNER);
        }
        before.bytes(AttributeType.ID).ifPresent(it -> whole.put(AttributeType.ID, it));
        StableIdentity.importCheckOf(value).ifPresent(it -> whole.put(AttributeType.VENDOR_IMPORT_CHECK, it));
        return whole.build();
    }

    /** Empty for a secret key, and if the version has kept its public key. */
    private static Optional<StoredObject> newPublicKey(
            TokenKeys keys, List<StoredObject> given, Attributes whole, ObjectHandle main) {
        return given.stream()
                .skip(1)
                .findFirst()
                .filter(_ -> keys.keysOf(main).count() == 1)
                .map(object -> {
                    Attributes.Builder named = keys.reader().read(object).orElseThrow().toBuilder();
                    for (AttributeType type :
                            List.of(AttributeType.LABEL, AttributeType.ID, AttributeType.VENDOR_OWNER)) {
                        named.remove(type);
                        whole.get(type).ifPresent(it -> named.put(type, it));
                    }
                    return keys.reader().withAttributes(object, named.build());
                });
    }

    private Decision<TokenEvent> stored(KeyAccess access, ObjectHandle main, Attributes whole) {
        TokenKeys keys = access.keys();
        List<StoredObject> given = keys.numbered(command.objects());
        StoredObject value = keys.reader().withAttributes(given.getFirst().withHandle(main), whole);
        Optional<StoredObject> publicKey = newPublicKey(keys, given, whole, main);
        List<ObjectHandle> added = publicKey.map(StoredObject::handle).stream().toList();
        StateRecord record = keys.state().lifecycles().states().of(main);
        long nowMillis = transaction.clock().millis();
        List<KeyEdit> edits = edits();
        Constraints constraints = new Constraints(
                KeyEdits.applied(edits, record.constraints().ofKey()),
                KeyEdits.applied(edits, record.constraints().ofVersion(), nowMillis),
                record.constraints().editedMillis());
        List<TokenEvent> events = new ArrayList<>();
        events.add(new TokenEvent.KeyRotated(
                Stream.concat(new ValueDecisions(keys).withParts(value), publicKey.stream())
                        .toList(),
                List.of(keys.versionOf(main).with(Key.Content.VALUE)),
                publicKey.map(_ -> new UserAndTime(access.by().user(), nowMillis))));
        for (ObjectHandle part : added) {
            events.add(new TokenEvent.PartsRecorded(List.of(new PartRecord(part, main, false)), false));
            record.holds().forEach(hold -> events.add(new TokenEvent.HoldChanged(added, hold, true)));
        }
        events.add(new TokenEvent.ConstraintsChanged(
                Stream.concat(keys.keysOf(main), added.stream())
                        .map(it -> new TokenEvent.ConstraintsChanged.Entry(it, constraints))
                        .toList(),
                true));
        return new Decision.Accepted<>(
                List.copyOf(events),
                new Result.Objects(
                        Stream.concat(Stream.of(main), added.stream()).toList()));
    }
}
