package io.craton.hsm.ops.cli.application;

import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.application.ApplicationApi.RegisteredApplications;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ApplicationEntry.Rule;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.ArrayList;
import java.util.List;

/** Formats registered applications for the terminal. */
final class ApplicationText {
    private ApplicationText() {}

    /** One row for each credential or grant, whichever an application has more of. */
    static String table(RegisteredApplications list) {
        TextTable table = new TextTable("NAME", "STATE", "INTERFACES", "CREDENTIALS", "GRANTS");
        for (ApplicationEntry application : list.applications()) {
            List<String> credentials =
                    application.credentials().stream().map(Rule::text).toList();
            List<String> grants = application.grants().stream().map(Rule::words).toList();
            table.row(
                    application.name(),
                    application.state(),
                    String.join(",", application.interfaces()),
                    at(credentials, 0, ""),
                    at(grants, 0, "no access"));
            for (int i = 1; i < Math.max(credentials.size(), grants.size()); i++) {
                table.row(" ", " ", " ", at(credentials, i, " "), at(grants, i, " "));
            }
        }
        return table.toString();
    }

    private static String at(List<String> values, int index, String ifMissing) {
        return index < values.size() ? values.get(index) : ifMissing;
    }

    static String details(ApplicationEntry application) {
        TextTable table = new TextTable("Name:", PlainText.of(application.name()));
        table.row("Description:", application.description());
        table.row("Interfaces:", String.join(",", application.interfaces()));
        table.row("Profile:", application.profile());
        table.row("State:", application.state());
        rows(table, "Credentials:", rules(application.credentials()), "none");
        for (SecretKind kind : SecretKind.values()) {
            if (!application.generated(kind).isEmpty()) {
                rows(table, kind.title() + "s:", generated(application.generated(kind)), "");
            }
        }
        if (!application.blockedCredentials().isEmpty()) {
            rows(table, "Blocked:", rules(application.blockedCredentials()), "");
        }
        table.row("Self-renewal:", application.selfRenewal() ? "allowed" : "forbidden");
        rows(table, "Grants:", rules(application.grants()), "none");
        rows(table, "Keys:", application.keys() == null ? List.of() : keys(application.keys()), "none");
        ApplicationEntry.Limits limits = application.limits();
        table.row("Signatures:", limit(limits.signaturesPerSecond(), " per second", "no limit"));
        table.row("Other operations:", limit(limits.operationsPerSecond(), " per second", "no limit"));
        table.row("Connections:", limit(limits.connections(), " per node", "default of the node"));
        table.row("Sessions:", limit(limits.sessions(), " per node", "default of the node"));
        table.row("Request memory:", limit(limits.requestMegabytes(), " MiB per node", "default of the node"));
        table.row("Changed by:", application.changedBy());
        table.row("Changed at:", application.changedAt());
        return table + (application.settings() != null ? settings(application.settings()) : "");
    }

    private static String settings(ClientSettings settings) {
        List<String> lines = new ArrayList<>(
                List.of("", "Settings for clients. ca.pem is the CA certificate of the nodes, as in CRATON_ADMIN_CA."));
        lines.addAll(settings.hints());
        for (ClientSettings.InterfaceSettings each : settings.interfaces()) {
            lines.add("");
            lines.add(each.title() + (each.missing() != null ? " (" + each.missing() + "):" : ":"));
            each.text().lines().forEach(line -> lines.add("  " + line));
        }
        return PlainText.lines(lines);
    }

    private static List<String> keys(ApplicationEntry.GrantedKeys keys) {
        List<String> lines = new ArrayList<>();
        keys.found().forEach(key -> lines.add(key.label() + "  (token " + key.token() + ")"));
        if (!keys.complete()) {
            lines.add("(the list may be incomplete)");
        }
        return lines;
    }

    private static List<String> generated(List<ApplicationEntry.GeneratedEntry> entries) {
        return entries.stream()
                .map(it -> it.id() + "  (" + it.state().text() + "; expiry " + it.expiresAt() + ")")
                .toList();
    }

    private static List<String> rules(List<Rule> rules) {
        return rules.stream()
                .map(rule -> rule.text() + "  (" + rule.words() + ")")
                .toList();
    }

    private static void rows(TextTable table, String heading, List<String> lines, String ifEmpty) {
        table.row(heading, lines.isEmpty() ? ifEmpty : lines.getFirst());
        lines.stream().skip(1).forEach(line -> table.row(" ", line));
    }

    private static String limit(int value, String unit, String ifUnset) {
        return value == 0 ? ifUnset : value + unit;
    }
}
