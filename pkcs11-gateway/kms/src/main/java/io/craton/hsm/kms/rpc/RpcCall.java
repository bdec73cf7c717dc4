package io.craton.hsm.kms.rpc;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.use.KeyOperations;
import java.util.function.Function;

/**
 * What a handler works with.
 *
 * @param keys of the token that the request names, for the authenticated application
 * @param deadlineNanos in terms of {@link System#nanoTime}
 * @param bodyBytes the length of the request as it was sent
 */
record RpcCall(KeyService keys, SecretArrays arrays, long deadlineNanos, int bodyBytes) {
    KeyOperations operations() {
        return keys.operations();
    }

    /** A copy that is wiped after the response is encoded. */
    byte[] bytes(ByteString field) {
        return arrays.copy(field);
    }

    Key find(String name) {
        return find(name, false);
    }

    /** Asks the token's leader. The label of an old version is refused, so that it never stands for the whole key. */
    Key find(String name, boolean isSecret) {
        Key key = keys.find(selector(name, isSecret));
        if (!key.name().equals(name)) {
            throw Refusal.conflict(Wording.quote(Printable.shortened(name))
                    + " is the label of one version. Give the name of the key, and the version separately.");
        }
        return key;
    }

    /** Makes a change of what {@link #find} would find. Only a refusal costs a read, which explains it. */
    <T> T change(String name, boolean isSecret, Function<KeyTarget, T> change) {
        try {
            return change.apply(KeyTarget.of(selector(name, isSecret)));
        } catch (Refusal refusal) {
            if (refusal.is(KeyRefusal.NO_SUCH_KEY)) {
                find(name, isSecret);
            }
            if (refusal.is(KeyRefusal.NOT_CURRENT)) {
                Key key = find(name, isSecret);
                throw Refusal.conflict("The current version of " + keys.inWords(key) + " is "
                        + key.current().number() + ". If you are repeating a request, it may have taken effect.");
            }
            throw refusal.is(KeyRefusal.NO_SUCH_VERSION)
                    ? new Refusal(ProblemKind.NOT_FOUND, KeyRefusal.NO_SUCH_VERSION.text())
                    : refusal;
        }
    }

    private static KeySelector selector(String name, boolean isSecret) {
        return isSecret ? KeySelector.secret(name) : KeySelector.name(name);
    }

    Key.Version version(Key key, int number) {
        return key.version(number)
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        KeyWording.capitalized(keys.inWords(key)) + " has no version " + number + "."));
    }
}
