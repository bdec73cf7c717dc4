package io.craton.hsm.ops.cli.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyLimitView;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.api.key.KeySearch;
import io.craton.hsm.ops.api.key.VersionList;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The part of an {@link Export} with the private and secret keys of one token. */
record KeyExport(AdminClient client, Tokens tokens, String token, Consumer<String> omissions) {
    private static final int PAGE_KEYS = 500;

    ObjectNode keys() throws CliException {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        for (String name : names()) {
            Optional<String> problem = name.isEmpty() ? Optional.of("it has no name") : add(name, all);
            problem.ifPresent(
                    it -> omissions.accept("key " + Wording.quote(name) + " in " + Tokens.name(token) + ": " + it));
        }
        return all;
    }

    private Set<String> names() throws CliException {
        Set<String> names = new TreeSet<>();
        String cursor = null;
        do {
            var search = new KeySearch(
                    null, null, null, null, null, null, null, null, KeySearch.OLDEST_FIRST, null, cursor, PAGE_KEYS);
            KeyList page = AdminClient.whileLimited(() -> client.call(KeyApi.LIST, search, tokens.target(token)))
                    .value();
            page.keys().stream().filter(it -> KeyPlanner.hasSecret(it.kind())).forEach(it -> names.add(it.name()));
            cursor = page.next();
        } while (cursor != null);
        return names;
    }

    /** Returns why a file cannot have this key, if that is so. */
    private Optional<String> add(String name, ObjectNode all) throws CliException {
        KeyDetails details;
        try {
            details = read(KeyApi.SHOW, name);
        } catch (CliException e) {
            if (e.hasKind("ambiguous-name") || e.isMissingKey()) {
                return Optional.of("its name does not select exactly one key");
            }
            throw e;
        }
        if (details.owner() != null) {
            return Optional.of("it belongs to the owner " + Wording.quote(details.owner()));
        }
        ObjectNode entry = fixedProperties(details, all.objectNode());
        details.key().tags().forEach(entry.putObject("tags")::put);
        ObjectNode limits = entry.putObject("limits");
        for (KeyLimitView.LimitEntry limit : read(KeyApi.SHOW_LIMITS, name).limits()) {
            limits.withObjectProperty(limit.operation())
                    .put(limit.period().equals(KeyLimitView.TOTAL) ? "total" : "per-day", limit.max());
        }
        VersionList.ScheduleEntry schedule = read(KeyApi.VERSIONS, name).schedule();
        ObjectNode rotation = entry.putObject("rotation").put("every", schedule == null ? "0" : schedule.every());
        if (schedule != null) {
            rotation.put("overlap", schedule.overlap()).put("stage", schedule.staged());
        }
        Optional<String> problem = StateFile.problemOf(entry, DesiredState.Key.class);
        if (problem.isEmpty()) {
            all.set(name, entry);
        }
        return problem;
    }

    private static ObjectNode fixedProperties(KeyDetails details, ObjectNode entry) {
        KeyEntry key = details.key();
        entry.put(
                "type",
                key.algorithm().toLowerCase(Locale.ROOT).replace(' ', '-').replaceFirst("^secret", "generic-secret"));
        if (!details.origin().equals(Key.GENERATED)) {
            entry.put("origin", details.origin());
        }
        KeyPurpose.ofUsages(key.usages()).stream().map(KeyPurpose::word).forEach(entry.putArray("usage")::add);
        return entry.put("extractable", key.extractable() != null)
                .put("bound", !details.mechanisms().isEmpty());
    }

    private <R extends Record> R read(Endpoint<Empty, R> endpoint, String name) throws CliException {
        return AdminClient.whileLimited(() -> client.call(
                        endpoint,
                        new Empty(),
                        tokens.target(token),
                        KeySelector.name(name).text()))
                .value();
    }
}
