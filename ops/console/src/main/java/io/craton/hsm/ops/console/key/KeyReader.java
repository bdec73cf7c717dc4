package io.craton.hsm.ops.console.key;

import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.Map;
import java.util.Optional;

/** Reads keys through the admin API. Thread-safe. */
record KeyReader(RouteCaller api, RouteCaller.Caller caller, String slot) {
    /** Enough to tell whether a label is unique. */
    private static final String MAX_MATCHES = "2";

    /** For the path parameters of a page or form of a token. */
    static KeyReader of(RouteCaller api, SignedInRequest request, Map<String, String> path) {
        String slot = path.getOrDefault("slot", "");
        return new KeyReader(api, request.callerIn(slot), slot);
    }

    static KeyReader of(RouteCaller api, SignedInRequest request, ConsoleSession.OpenToken token) {
        return new KeyReader(api, request.caller().offering(token.credential()), token.slot());
    }

    /** @param key a handle; ignored by operations that concern no single key */
    Reply get(Endpoint<?, ?> endpoint, String key, Map<String, String> query) {
        return api.get(caller, endpoint.operation(), Map.of("slot", slot, "key", key), query);
    }

    /** Empty if the API refuses. */
    <R extends Record> Optional<R> read(Endpoint<?, R> endpoint, String key) {
        return get(endpoint, key, Map.of()).answer().map(answer -> Change.read(endpoint, answer));
    }

    Reply search(String label) {
        return get(KeyApi.LIST, "", Map.of("label", label, "limit", MAX_MATCHES));
    }

    /** Whether the search has seen every key that may have the label, and only one has it. */
    static boolean isUnique(KeyList found) {
        return found.next() == null && found.keys().size() == 1;
    }

    ShownKey shown(KeyDetails details) {
        String label = details.key().label();
        return new ShownKey(
                details,
                KeyFormat.isAddress(label)
                        && search(label)
                                .answer()
                                .filter(found -> isUnique(Change.read(KeyApi.LIST, found)))
                                .isPresent());
    }

    /** The command, such as {@code key csr}, with the arguments that select the key of a form. */
    String command(String command, Map<String, String> path) {
        String key = path.getOrDefault("key", "");
        return "craton-admin " + command
                + read(KeyApi.SHOW, key)
                        .map(details -> shown(details).selection())
                        .orElseGet(() ->
                                CommandLines.token("", path.getOrDefault("slot", "")) + CommandLines.key("", key));
    }
}
