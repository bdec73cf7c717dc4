package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.aws.AwsAlias;
import io.craton.hsm.core.aws.AwsKeyInfo;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which key an alias names. Pure. */
record AliasDecisions(KeyAccess access, KeyClock clock) {
    /** Stores the object of the command as an alias of the key that has this part. */
    static Outcome<Result> create(KeyTransaction transaction, KeyCommand.Create command, ObjectHandle key) {
        TokenKeys keys = transaction.access().keys();
        Octets uid =
                StableIdentity.uidOf(keys.part(keys.mainOf(key)).orElseThrow().attributes());
        return transaction.createAs(
                command,
                given -> given.toBuilder()
                        .put(AttributeType.VENDOR_ALIAS_OF, uid)
                        .build());
    }

    /** Decides {@link KeyChange.AssignAlias} for a part that the requester sees. */
    Decision<TokenEvent> assign(ObjectHandle key, String name) {
        AwsAlias wanted = new AwsAlias(name);
        Key alias = find(wanted.target().selector()).orElse(null);
        if (alias == null) {
            return Decision.refused(AwsRefusal.NO_SUCH_ALIAS);
        }
        Key target = views().key(key).orElseThrow();
        ObjectHandle object = alias.main().handle();
        return wanted.refusal(alias)
                .map(Decision::<TokenEvent>refused)
                .or(() -> access.refusal(List.of(object), Right.CREATE, Right.DESTROY))
                .or(() -> obstacle(alias.main()).map(Decision::<TokenEvent>refused))
                .orElseGet(() -> suits(alias, target)
                        ? assigned(object, target.uid())
                        : Decision.refused(AwsRefusal.ALIAS_OF_OTHER_USAGE));
    }

    private Optional<KeyRefusal> obstacle(Key.Part alias) {
        return alias.attributes().flag(AttributeType.MODIFIABLE)
                ? access.keys().state().lifecycles().stopByOperator(alias.handle())
                : Optional.of(KeyRefusal.NOT_MODIFIABLE);
    }

    /** A key that the requester cannot see must not show through a refusal. */
    private boolean suits(Key alias, Key target) {
        Optional<AwsKeyInfo> before = alias.main()
                .aliasOf()
                .flatMap(uid -> find(new KeySelector.WithUid(uid)))
                .flatMap(AwsKeyInfo::of);
        return AwsKeyInfo.of(target)
                .filter(it -> it.canReplace(before.orElse(it)))
                .isPresent();
    }

    /** It records the time also if the key stays the same: SPIRE deletes keys whose aliases nobody updates. */
    private Decision<TokenEvent> assigned(ObjectHandle alias, String uid) {
        TokenKeys keys = access.keys();
        Attributes changed = keys.part(alias).orElseThrow().attributes().toBuilder()
                .putText(AttributeType.VENDOR_ALIAS_OF, uid)
                .build();
        StoredObject stored =
                keys.reader().withAttributes(keys.state().object(alias).orElseThrow(), changed);
        return new Decision.Accepted<>(
                Stream.concat(
                                Stream.of(new TokenEvent.AttributesChanged(List.of(stored))),
                                new EditDecisions(keys, clock.millis()).stamping(alias))
                        .toList(),
                new Result.Objects(List.of(alias)));
    }

    private Optional<Key> find(KeySelector selector) {
        return views().answer(new KeyQuestion.Find(selector)) instanceof KeyQuestion.Found(Key key)
                ? Optional.of(key)
                : Optional.empty();
    }

    private KeyViews views() {
        return new KeyViews(access.keys(), access.by(), clock);
    }
}
