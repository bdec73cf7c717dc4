package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.aws.AwsKeyInfo;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.aws.PendingImport;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.CreationBasis;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Placeholder;
import io.craton.hsm.core.object.StableIdentity;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Decides a creation that has a {@link CreationBasis}. The completed objects pass the rules of every creation, so {@link
 * NameDecisions} decides which of them may take an identity.
 */
record PlaceholderDecisions(KeyTransaction transaction, KeyCommand.Create command) {
    private static final KeyChange DESTROY = new KeyChange.Destroy(true, true);

    Outcome<Result> decide(CreationBasis basis) {
        return transaction.find(basis.key()).map(this::view).flatMap(key -> switch (basis.relation()) {
            case ALIAS ->
                create(alias -> alias.toBuilder()
                        .putAll(Placeholder.ALIAS.attributes(key.uid()))
                        .build());
            case IMPORT -> replace(key, Attributes.NONE);
            case WITHDRAWAL -> withdraw(key);
        });
    }

    private Outcome<Result> withdraw(Key key) {
        AwsKeyInfo info = AwsKeyInfo.of(key).orElse(null);
        if (info == null) {
            return Outcome.refused(AwsRefusal.UNKNOWN_TYPE);
        }
        Attributes own = PendingImport.attributes(
                        info.spec().spec, info.purposes().getFirst())
                .toBuilder()
                .putText(AttributeType.LABEL, info.id() + Placeholder.IMPORT_SUFFIX)
                .put(
                        AttributeType.VENDOR_IMPORT_CHECK,
                        StableIdentity.importCheckOf(
                                        key.main().attributes(),
                                        transaction
                                                .access()
                                                .keys()
                                                .fingerprintOf(key.main().handle()))
                                .orElse(Octets.EMPTY))
                .build();
        return KeyTransaction.each(hiddenPlaceholders(key), it -> transaction.apply(it, DESTROY))
                .flatMap(_ -> liftExpiry(key.current()))
                .flatMap(_ -> replace(key, own));
    }

    /** PKCS#11 can create one beside its key. */
    private List<ObjectHandle> hiddenPlaceholders(Key key) {
        KeyAccess now = transaction.access();
        return now.keys()
                .withUid(StableIdentity.uidOf(key.main().attributes()))
                .limit(TokenKeys.MAX_MATCHES)
                .filter(it -> Placeholder.IMPORT.marks(it.attributes()))
                .map(Key.Part::handle)
                .filter(now::sees)
                .toList();
    }

    /** The next import brings its own. Any other restriction would be lost, so the creation is refused for it. */
    private Outcome<?> liftExpiry(Key.Version version) {
        boolean expires = version.constraints().deletionMillis() != VersionConstraints.NEVER
                && !version.constraints().isDeleted()
                && version.holds().stream().allMatch(KeyHold.APPLICATION::equals);
        return expires
                ? transaction.apply(
                        version.handle(), new KeyChange.Edit(List.of(new KeyEdit.SoftDeletion(false)), false))
                : Outcome.OK;
    }

    /** The successor is stored first, so that the aliases do not end with the former object. */
    private Outcome<Result> replace(Key former, Attributes own) {
        ObjectHandle main = former.main().handle();
        if (!transaction.access().permits(Right.DESTROY, main)) {
            // The creation would be refused too, but without naming the right.
            return transaction.apply(main, DESTROY);
        }
        Attributes whole = transaction.access().keys().part(main).orElseThrow().attributes();
        return create(given -> StableIdentity.inherited(
                        KeyEdits.describedLike(
                                whole, given.toBuilder().putAll(own).build()),
                        whole))
                .flatMap(created -> transaction.apply(main, DESTROY).map(_ -> created));
    }

    /** @param completion of the main part */
    private Outcome<Result> create(UnaryOperator<Attributes> completion) {
        KeyAccess now = transaction.access();
        TokenKeys keys = now.keys();
        List<StoredObject> given = keys.numbered(command.objects());
        Key.Part main = keys.read(given).stream()
                .filter(it -> !it.is(ObjectClass.PUBLIC_KEY))
                .findFirst()
                .orElse(null);
        if (main == null) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        Attributes completed = completion.apply(main.attributes());
        if (!now.policy().permits(Right.CREATE, keys.state().slot(), completed)) {
            return Outcome.refused(KeyRefusal.CREATION_NOT_GRANTED);
        }
        return Outcome.enforce(EditDecisions.sizeProblem(completed))
                .map(_ -> given.stream()
                        .map(it -> it.handle().equals(main.handle())
                                ? keys.reader().withAttributes(it, completed)
                                : it)
                        .map(it -> new NewObject(it.uid(), it.isPrivate(), it.attributes(), it.material()))
                        .toList())
                .flatMap(objects -> transaction.create(objects, command.creation()));
    }

    private Key view(ObjectHandle seen) {
        return new KeyViews(transaction.access().keys(), command.by(), transaction.clock())
                .key(seen)
                .orElseThrow();
    }
}
