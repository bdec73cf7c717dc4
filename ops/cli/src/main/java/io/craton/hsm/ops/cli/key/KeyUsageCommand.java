package io.craton.hsm.ops.cli.key;

import io.craton.hsm.formats.query.KeyQuery;
import io.craton.hsm.formats.query.KeyUsageDocument;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.PeriodOptions;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code key usage}. */
@Command(
        name = "usage",
        description = {
            "Show who used a key, from the audit log.",
            "The default period is 30 days. This needs no PIN, and also finds renamed and destroyed keys."
                    + " Exits with code " + ExitCode.UNAVAILABLE + " if a node did not answer, and " + ExitCode.FAILED
                    + " if records are missing or fail verification."
        },
        footer = {
            "Examples:",
            "  craton-admin key usage release --month last",
            "  craton-admin key usage release --month 2026-11 --verify --audit-keys keys"
        })
final class KeyUsageCommand extends AdminCommand {
    private static final Duration DEFAULT_PERIOD = Duration.ofDays(30);

    @Parameters(arity = "0..1", paramLabel = "LABEL", description = "The key's current or former label.")
    private @Nullable String label;

    @Option(names = "--token", paramLabel = "LABEL", description = "Only keys in this token.")
    private @Nullable String token;

    @Option(names = "--slot", paramLabel = "N", description = "Only keys in this slot.")
    private @Nullable Integer slot;

    @Option(
            names = "--handle",
            paramLabel = "HANDLE",
            description = "The key's handle, instead of LABEL. Needs --token or --slot.")
    private @Nullable String handle;

    @Mixin
    private PeriodOptions period = new PeriodOptions();

    @Option(names = "--verify", description = "Download the records, verify them and count them on this machine.")
    private boolean verify;

    @Option(
            names = "--audit-keys",
            paramLabel = "FILE",
            description = "The saved output of 'audit keys', for verification (default: ask the cluster).")
    private @Nullable Path keyFile;

    @Option(
            names = "--copy",
            paramLabel = "DIRECTORY",
            description = "With --verify: keep the records here as evidence.")
    private @Nullable Path copy;

    @Option(
            names = "--offline",
            paramLabel = "DIRECTORY",
            description = "Use the records saved by --copy instead of the cluster. Needs --audit-keys.")
    private @Nullable Path offline;

    private VerifiedKeyUsage.Result result() throws CliException {
        if (offline != null) {
            if (keyFile == null || verify || copy != null) {
                throw new CliException(ExitCode.USAGE, "--offline needs --audit-keys, and neither --verify nor --copy");
            }
            return VerifiedKeyUsage.offline(offline, keyFile, this::query, this::progress);
        }
        if (!verify && (keyFile != null || copy != null)) {
            throw new CliException(ExitCode.USAGE, "--audit-keys and --copy need --verify");
        }
        KeyQuery query = query(Instant.now());
        return verify
                ? new VerifiedKeyUsage(client(), query, this::progress).run(keyFile, copy)
                : new VerifiedKeyUsage.Result(ask(query), null);
    }

    @Override
    public Integer call() throws CliException {
        VerifiedKeyUsage.Result result = result();
        KeyUsageDocument report = result.report();
        VerifiedKeyUsage.Verification verification = result.verification();
        print(result, () -> KeyUsageText.of(report, verification));
        KeyUsageText.warnings(report, verification).forEach(this::note);
        if (verify && keyFile == null) {
            note(
                    "The public keys came from the cluster itself. To use the keys that you stored, specify --audit-keys.");
        }
        if (verification != null && !verification.verified()) {
            return ExitCode.FAILED;
        }
        if (report.nodes().stream().anyMatch(node -> !node.answered())) {
            return ExitCode.UNAVAILABLE;
        }
        return report.complete() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** @param end of the period, unless an option names one */
    private KeyQuery query(Instant end) throws CliException {
        PeriodOptions.Period time = period.period(Instant.now());
        Instant until = Objects.requireNonNullElse(time.until(), end);
        try {
            return new KeyQuery(
                    label,
                    token,
                    slot,
                    handle,
                    Objects.requireNonNullElse(time.since(), until.minus(DEFAULT_PERIOD)),
                    until);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    private KeyUsageDocument ask(KeyQuery query) throws CliException {
        AdminClient client = client();
        var request = new AuditApi.KeyUsageRequest(
                label,
                token,
                slot,
                handle,
                query.since().toString(),
                query.until().toString(),
                null);
        KeyUsageDocument report = client.call(AuditApi.KEY_USAGE, request).value();
        while (report.next() != null) {
            progress("Reading the audit logs: " + report.percent() + "%");
            report = client.callPatiently(
                    AuditApi.KEY_USAGE,
                    new AuditApi.KeyUsageRequest(null, null, null, null, null, null, report.next()));
        }
        return report;
    }
}
