package io.craton.hsm.ops.console.key;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.Map;
import java.util.Optional;

/** Reads keys through the admin API, in an operator's token session. Thread-safe. */
record KeyReader(RouteCaller api, RouteCaller.Caller caller, String tokenSession) {
    /** Enough to tell whether a label is unique. */
    private static final String MAX_MATCHES = "2";

    /** For the path parameters of a form that {@link KeyForms#inToken} handles. */
    static KeyReader of(RouteCaller api, SignedInRequest request, Map<String, String> path) {
        return new KeyReader(api, request.caller(), path.getOrDefault(AdminOperation.TOKEN_SESSION, ""));
    }

    /** @param key a handle; ignored by operations that concern no single key */
    Reply get(Endpoint<?, ?> endpoint, String key, Map<String, String> query) {
        return api.get(
                caller, endpoint.operation(), Map.of(AdminOperation.TOKEN_SESSION, tokenSession, "key", key), query);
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
