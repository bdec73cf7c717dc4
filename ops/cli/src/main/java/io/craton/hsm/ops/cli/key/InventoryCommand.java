package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.inventory.Cbom;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.InventoryPage;
import io.craton.hsm.ops.api.inventory.InventorySummary;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.cli.command.PagedOutput;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists every key of the cluster, and checks it against policies. */
@Command(
        name = "inventory",
        description = {
            "List the keys of all tokens, and find weak, old or unused ones.",
            "To be sure to include the private keys of an attended token, give --token and --pin-file.",
            "",
            "Example:",
            "  craton-admin key inventory --policy nist,post-quantum --fail-on violation"
        })
final class InventoryCommand extends AdminCommand {

    /** The least severe finding that fails the command. */
    enum Severity {
        warning,
        violation
    }

    @Mixin
    private TokenLogin login = new TokenLogin();

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            split = ",",
            description =
                    "The checks, with commas: nist, post-quantum, cnsa-2, purpose, age, unused (default: all but cnsa-2).")
    private List<String> policies = new ArrayList<>();

    @Option(names = "--max-age-days", paramLabel = "N", description = "Report keys older than this (default: 730).")
    private @Nullable Integer maxAgeDays;

    @Option(names = "--unused-days", paramLabel = "N", description = "Report keys unused for this long (default: 90).")
    private @Nullable Integer unusedDays;

    @Option(names = "--cbom", description = "Print a cryptographic bill of materials (CycloneDX 1.6 JSON).")
    private boolean asCbom;

    @Option(
            names = "--fail-on",
            paramLabel = "SEVERITY",
            description = "warning or violation. Exit with code 10 for such a finding or worse, and 4 if keys"
                    + " could not be checked.")
    private @Nullable Severity failOn;

    private final InventorySummary summary = new InventorySummary();
    private final Cbom cbom = new Cbom();

    @Override
    public Integer call() throws CliException {
        return login.hasPinFile() ? login.within(client(), this::inventory) : inventory(client(), null);
    }

    /** The fields that are the same on every page. */
    record Head(String cluster, Instant checkedAt, List<InventoryPage.InventoryCheck> rules) {
        static Head of(InventoryPage page) {
            return new Head(page.cluster(), page.checkedAt(), page.rules());
        }
    }

    private int inventory(AdminClient client, @Nullable TokenTarget token) throws CliException {
        Integer slot = login.isGiven() ? login.slot(client) : null;
        OutputFormat format = options().output();
        PagedOutput out = pagedOutput(asCbom && format == OutputFormat.table ? OutputFormat.json : format);
        Response<InventoryPage> page = page(client, slot, token, null);
        out.fields(asCbom ? Cbom.head() : Response.of(Head.of(page.value())).document());
        out.beginList(asCbom ? "components" : "keys");
        add(page, out);
        while (page.value().next() != null) {
            step("Checked " + Wording.count(summary.keys(), "key") + " so far...");
            page = page(client, slot, token, page.value().next());
            add(page, out);
        }
        out.endList();
        if (asCbom) {
            out.beginList("dependencies");
            cbom.dependencies(out::entry);
            out.endList();
            out.fields(Cbom.tail(page.value(), summary.gaps()));
        } else {
            out.fields(Response.of(Map.of("unavailableSlots", summary.unavailableSlots()))
                    .document());
        }
        out.end(System.lineSeparator() + findings(summary));
        summary.gaps().forEach(this::note);
        if (summary.hasLockedKeys()) {
            note("To check the locked keys of a token, add --token LABEL --pin-file FILE.");
        }
        return exitCode(summary);
    }

    private void add(Response<InventoryPage> page, PagedOutput out) throws CliException {
        summary.add(page.value());
        var entries = asCbom ? cbom.components(page.value()) : page.document().path("keys");
        entries.forEach(out::entry);
        if (!page.value().keys().isEmpty() || summary.keys() == 0) {
            out.rows(() -> keys(page.value()));
        }
        out.flush();
    }

    private Response<InventoryPage> page(
            AdminClient client, @Nullable Integer slot, @Nullable TokenTarget token, @Nullable String cursor)
            throws CliException {
        String wanted = policies.isEmpty() ? null : String.join(",", policies);
        var request = new InventoryApi.InventoryRequest(slot, wanted, maxAgeDays, unusedDays, cursor, 1_000);
        return AdminClient.whileLimited(() -> token == null
                ? client.call(InventoryApi.LIST, request)
                : client.read(InventoryApi.LIST, request, token));
    }

    private int exitCode(InventorySummary report) {
        if (failOn == null) {
            return ExitCode.OK;
        }
        if (report.hasFinding("violation") || failOn == Severity.warning && report.hasFinding("warning")) {
            return ExitCode.POLICY_FINDING;
        }
        return report.gaps().isEmpty() ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    private static String keys(InventoryPage report) {
        TextTable table = new TextTable(
                "TOKEN",
                "LABEL",
                "KIND",
                "ALGORITHM",
                "SIZE",
                "STATE",
                "AGE (DAYS)",
                "LAST USED",
                "EXTRACTABLE",
                "DEVICE",
                "FINDINGS");
        report.keys()
                .forEach(key -> table.row(KeyText.cells(
                        key.token(),
                        KeyText.label(key.locked() ? null : key.label(), key.key()),
                        key.kind(),
                        key.algorithm(),
                        key.size(),
                        key.availability().inWords(),
                        key.ageDays(),
                        key.lastUsedAt(),
                        key.extractable(),
                        key.device(),
                        key.findings())));
        return table.toString();
    }

    private static String findings(InventorySummary report) {
        List<InventoryPage.InventoryCheck> broken = report.broken();
        TextTable table = new TextTable("FINDING", "KEYS", "SEVERITY", "ALLOWED UNTIL", "MEANING", "SOURCE");
        broken.forEach(rule -> table.row(KeyText.cells(
                rule.rule(), report.count(rule), rule.severity(), rule.lastDay(), rule.description(), rule.source())));
        return broken.isEmpty() ? "No findings." + System.lineSeparator() : table.toString();
    }
}
