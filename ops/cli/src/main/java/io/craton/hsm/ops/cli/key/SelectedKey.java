package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.program.CliException;
import java.util.Optional;

/**
 * A key that was found in a token. Requests address it by its handle, so that a confirmation or an approval
 * applies to this key even if another one takes over the name.
 */
record SelectedKey(AdminClient client, TokenTarget token, String handle, Response<KeyDetails> found) {
    /** @param selector the text of a {@code KeySelector} */
    static SelectedKey find(AdminClient client, TokenTarget token, String selector) throws CliException {
        Response<KeyDetails> found = client.call(KeyApi.SHOW, new Empty(), token, selector);
        return new SelectedKey(client, token, found.value().key().key(), found);
    }

    /** Empty if the token has no secret with this name. */
    static Optional<SelectedKey> secret(AdminClient client, TokenTarget token, String name) throws CliException {
        try {
            return Optional.of(find(client, token, KeySelector.secret(name).text()));
        } catch (CliException e) {
            if (e.isMissingKey()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    KeyDetails details() {
        return found.value();
    }

    <Q extends Record, R extends Record> Response<R> call(Endpoint<Q, R> endpoint, Q request) throws CliException {
        return client.call(endpoint, request, token, handle);
    }

    /** For example {@code key "web" in token "payments"}. */
    String words() {
        KeyEntry key = details().key();
        return (key.kind().equals("data") ? "secret " : "key ") + Wording.key(key.label(), key.id(), key.key(), false)
                + " in token " + Wording.quote(details().token());
    }
}
