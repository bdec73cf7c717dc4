package io.craton.hsm.ops.console.key;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.api.key.KeySearch;
import io.craton.hsm.ops.api.key.VersionList;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;
import java.util.Optional;

/** Reads keys through the admin API. Thread-safe. */
record KeyReader(RouteCaller api, RouteCaller.Caller caller, String slot) {
    /** Enough to tell whether a label is unique. */
    private static final int MAX_MATCHES = 2;

    /** For the path parameters of a page or form of a token. */
    static KeyReader of(RouteCaller api, SignedInRequest request, Map<String, String> path) {
        String slot = path.getOrDefault("slot", "");
        return new KeyReader(api, request.callerIn(slot), slot);
    }

    static KeyReader of(RouteCaller api, SignedInRequest request, ConsoleSession.OpenToken token) {
        return new KeyReader(api, request.caller().offering(token.credential()), token.slot());
    }

    <Q extends Record, R extends Record> Reply<R> ofToken(Endpoint<Q, R> endpoint, Q request) {
        return api.call(caller, endpoint, request, PageParameters.tokenIn(slot));
    }

    <R extends Record> Reply<R> ofKey(Endpoint<Empty, R> endpoint, String key) {
        return api.call(caller, endpoint, new Empty(), PageParameters.tokenIn(slot), key);
    }

    /** @param filters the fields of a {@link KeySearch}, as the operator has entered them */
    Reply<KeyList> list(Map<String, ?> filters) {
        return api.submit(caller, KeyApi.LIST, Map.of("slot", slot), RouteCaller.json(filters));
    }

    /** The handle of the current version of a key; empty if it cannot be read. */
    Optional<String> currentVersion(String key) {
        return ofKey(KeyApi.VERSIONS, key).answer().stream()
                .flatMap(it -> it.versions().stream())
                .filter(it -> it.stage() == Key.Stage.CURRENT)
                .map(VersionList.VersionEntry::key)
                .findFirst();
    }

    Reply<KeyList> search(String label) {
        return list(Map.of("label", label, "limit", MAX_MATCHES));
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
                        && search(label).answer().filter(KeyReader::isUnique).isPresent());
    }

    /** The command, such as {@code key csr}, with the arguments that select the key of a form. */
    String command(String command, Map<String, String> path) {
        String key = path.getOrDefault("key", "");
        return "craton-admin " + command
                + ofKey(KeyApi.SHOW, key)
                        .answer()
                        .map(details -> shown(details).selection())
                        .orElseGet(() ->
                                CommandLines.token("", path.getOrDefault("slot", "")) + CommandLines.key("", key));
    }
}
