package io.craton.hsm.kms.rpc;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.Placeholder;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.use.KeyOperations;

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
        Key key = keys.find(isSecret ? KeySelector.secret(name) : KeySelector.name(name));
        if (Placeholder.standsForKey(key.main().attributes())) {
            throw new Refusal(
                    ProblemKind.NOT_FOUND,
                    Wording.quote(name) + " is an alias or a pending import of the AWS API, and no key.");
        }
        if (!key.name().equals(name)) {
            throw Refusal.conflict(Wording.quote(Printable.shortened(name))
                    + " is the label of one version. Give the name of the key, and the version separately.");
        }
        return key;
    }

    Key.Version version(Key key, int number) {
        return key.version(number)
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        KeyWording.capitalized(keys.inWords(key)) + " has no version " + number + "."));
    }
}
