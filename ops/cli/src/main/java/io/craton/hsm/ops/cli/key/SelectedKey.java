package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.Response;

/**
 * A key that was found in a token session. Requests address it by its handle, so that a confirmation or an approval
 * applies to this key even if another one takes over the name.
 */
record SelectedKey(AdminClient client, String session, String handle, Response<KeyDetails> found) {
    /** @param selector the text of a {@code KeySelector} */
    static SelectedKey find(AdminClient client, String session, String selector) throws CliException {
        Response<KeyDetails> found = client.call(KeyApi.SHOW, new Nothing(), session, selector);
        return new SelectedKey(client, session, found.value().key().key(), found);
    }

    KeyDetails details() {
        return found.value();
    }

    <Q extends Record, R extends Record> Response<R> call(Endpoint<Q, R> endpoint, Q request) throws CliException {
        return client.call(endpoint, request, session, handle);
    }

    /** For example {@code key "web" in token "payments"}. */
    String words() {
        KeyEntry key = details().key();
        return (key.kind().equals("data") ? "secret " : "key ") + Wording.key(key.label(), key.id(), key.key(), false)
                + " in token " + Wording.quote(details().token());
    }
}
