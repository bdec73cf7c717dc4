package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.download.BundleArchive;
import io.craton.hsm.ops.cli.client.ConnectionReport;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code support-bundle} command. */
@Command(
        name = "support-bundle",
        description = {
            "Collect diagnostics from the nodes in --endpoint into a ZIP file.",
            "This works without a quorum. The file contains no secrets, but it has host names, addresses"
                    + " and the names of operators, applications and tokens. Review it before you share it.",
            "",
            "Example:",
            "  craton-admin support-bundle --out outage.zip"
        })
public final class SupportBundleCommand extends AdminCommand {
    /** Several nodes are asked at once, so that the timeouts of nodes that are down do not add up. */
    private static final int CONCURRENT_NODES = 4;

    @Option(names = "--out", paramLabel = "FILE", description = "File to create (default: craton-support-TIME.zip).")
    private @Nullable Path file;

    @Override
    public Integer call() throws CliException {
        Path target = file == null ? defaultFile() : file;
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(ExitCode.USAGE, target + " already exists; specify another file");
        }
        ConnectionSettings settings = options().connection();
        Optional<String> token = signInToken(settings);
        BundleManifest manifest = new BundleManifest();
        try {
            PrivateFile.replace(target, out -> collect(settings, token, manifest, out));
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot write " + target + ": " + FileErrors.reason(e));
        }
        print(
                manifest.contents(target.toString()),
                () -> manifest.summary() + PlainText.of("Created " + target + ".") + System.lineSeparator());
        return ExitCode.OK;
    }

    private static Path defaultFile() {
        DateTimeFormatter time =
                DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
        return Path.of("craton-support-" + time.format(Instant.now()) + ".zip");
    }

    private void collect(ConnectionSettings settings, Optional<String> token, BundleManifest manifest, OutputStream out)
            throws IOException {
        List<String> endpoints = settings.endpoints().stream().distinct().toList();
        progress("Collecting diagnostics from " + String.join(", ", endpoints) + "...");
        BundleArchive archive = new BundleArchive(out);
        archive.add("client.txt", ConnectionReport.ofClient(settings, token.isPresent()));
        try (ExecutorService threads = Executors.newFixedThreadPool(CONCURRENT_NODES)) {
            List<CompletableFuture<NodeCollector.Result>> results = endpoints.stream()
                    .map(endpoint -> new NodeCollector(settings.only(endpoint), token, archive))
                    .map(collector -> CompletableFuture.supplyAsync(collector::collect, threads))
                    .toList();
            results.forEach(result -> manifest.add(result.join()));
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException unwritable) {
                throw unwritable.getCause();
            }
            throw e;
        }
        archive.add("manifest.json", OutputFormat.json.text(manifest.contents(null)));
        archive.finish();
    }
}
