package io.craton.hsm.kms.aws;

import io.craton.hsm.core.aws.AwsKeyId;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Precondition;
import java.util.List;
import java.util.function.Function;

/**
 * The key that a request names by its ID or ARN, with what the request requires of it. The token's leader finds and
 * checks the key in the decision that changes it.
 *
 * @param scope of the ARNs in the answer
 */
record ManagedKey(AwsCall call, AwsKeyId id, ArnScope scope, KeyTarget target) {
    ManagedKey(AwsCall call, AwsKeyId id, ArnScope scope) {
        this(call, id, scope, id.target());
    }

    ManagedKey provided(Precondition... more) {
        return new ManagedKey(call, id, scope, target.provided(more));
    }

    KeyChangeResult change(KeyChange change) {
        return send(key -> call.keys().change(key, change));
    }

    KeyChangeResult edit(KeyEdit edit) {
        return change(new KeyChange.Edit(List.of(edit), false));
    }

    /** The key as this change has left it. */
    AwsKey changed(KeyChange change) {
        return changedBy(key -> call.keys().changed(key, change));
    }

    AwsKey changedBy(Function<KeyTarget, Key> request) {
        return described(send(request));
    }

    <T> T send(Function<KeyTarget, T> request) {
        try {
            return request.apply(target);
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NO_SUCH_KEY) ? call.missing(id.id()) : refusal;
        }
    }

    /** The present key, which is refused as it would be for a change. */
    AwsKey read() {
        Key key = call.keys().lookUp(target.selector()).orElseThrow(() -> call.missing(id.id()));
        return described(send(_ -> AwsKey.checked(key, target.preconditions())));
    }

    AwsKey described(Key key) {
        AwsKey found = call.described(key, id.id());
        call.answerIn(scope, found);
        return found.hasArnPerVersion() ? found.inVersion(id.version()).orElse(found) : found;
    }
}
