package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Migrations;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.RequestFields;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.cli.migration.Batches;
import io.craton.hsm.ops.cli.migration.Candidate;
import io.craton.hsm.ops.cli.migration.ModuleSource;
import io.craton.hsm.ops.cli.migration.SoftHsmSource;
import io.craton.hsm.ops.cli.migration.Source;
import io.craton.hsm.ops.cli.migration.SourceException;
import io.craton.hsm.ops.cli.migration.SourceObject;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code key import} that migrate all objects of another token, and the migration itself. */
final class TokenMigration {
    enum Kind {
        softhsm,
        pkcs11
    }

    /** All objects and their report must fit into the heap of this program. */
    private static final int MAX_OBJECTS = 10_000;

    private static final long MAX_BYTES = 24L << 20;

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            description = {
                "softhsm: migrate a SoftHSM2 token directory, even non-extractable keys.",
                "pkcs11: migrate whatever a PKCS#11 library lets you read or wrap.",
                "The source is not changed. Exits with code 11 if objects are left behind."
            })
    private @Nullable Kind kind;

    @Option(
            names = "--source-token",
            paramLabel = "LABEL",
            description = "Token to migrate, if the source has several.")
    private @Nullable String sourceToken;

    @Option(
            names = "--source-pin-file",
            paramLabel = "FILE",
            description = "Read the user PIN of the source token" + SecretSource.HELP)
    private @Nullable String sourcePinFile;

    @Option(names = "--all", description = "With --from: report every object, even those without remarks.")
    private boolean all;

    boolean isWanted() throws CliException {
        if (kind == null && (sourceToken != null || sourcePinFile != null || all)) {
            throw new CliException(ExitCode.USAGE, "--source-token, --source-pin-file and --all need --from");
        }
        return kind != null;
    }

    int run(AdminCommand command, TokenLogin login, Path path, boolean dryRun) throws CliException {
        AdminClient client = command.client();
        List<Candidate> objects = new ArrayList<>();
        try {
            String source = read(command, path, objects);
            return login.within(client, (_, token) -> migrate(command, client, token, source, objects, dryRun));
        } finally {
            objects.forEach(Candidate::close);
        }
    }

    /** Returns the description of the source. */
    private String read(AdminCommand command, Path path, List<Candidate> objects) throws CliException {
        try (Source source = kind == Kind.softhsm
                ? SoftHsmSource.open(path, sourceToken)
                : ModuleSource.open(path.toAbsolutePath(), sourceToken, System.getenv())) {
            login(source);
            List<SourceObject> found = source.objects();
            command.progress("Reading " + found.size() + " objects of " + source.description() + ".");
            long bytes = 0;
            for (SourceObject object : found) {
                objects.add(Candidate.of(object));
                bytes += objects.getLast().text().length;
                if (found.size() > MAX_OBJECTS || bytes > MAX_BYTES) {
                    throw new CliException(
                            ExitCode.FAILED,
                            "one migration is limited to " + MAX_OBJECTS + " objects and " + (MAX_BYTES >> 20)
                                    + " MiB");
                }
            }
            objects.sort(Candidate.ORDER);
            return source.description();
        } catch (SourceException e) {
            throw new CliException(e.isWrongPin() ? ExitCode.DENIED : ExitCode.FAILED, String.valueOf(e.getMessage()));
        }
    }

    private void login(Source source) throws CliException, SourceException {
        char[] typed = SecretSource.read(sourcePinFile, "User PIN of the source token", "--source-pin-file");
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(typed));
        byte[] pin = Arrays.copyOf(encoded.array(), encoded.limit());
        try {
            source.login(pin);
        } finally {
            Arrays.fill(typed, '\0');
            Arrays.fill(encoded.array(), (byte) 0);
            Arrays.fill(pin, (byte) 0);
        }
    }

    private int migrate(
            AdminCommand command,
            AdminClient client,
            TokenTarget token,
            String source,
            List<Candidate> objects,
            boolean dryRun)
            throws CliException {
        List<List<Candidate>> batches = Batches.of(objects);
        int total = batches.stream().mapToInt(List::size).sum();
        if (!dryRun && total > 0) {
            announce(client, token, source, batches, total);
        }
        MigrationReport report = new MigrationReport(source, dryRun, objects);
        int done = 0;
        for (List<Candidate> batch : batches) {
            try {
                report.add(batch, send(client, token, batch, dryRun));
            } catch (CliException e) {
                command.note("Stopped after " + done + " of " + total + " objects. Repeat the command to continue.");
                throw e;
            }
            done += batch.size();
            command.progress((dryRun ? "Checked " : "Processed ") + done + " of " + total + " objects.");
        }
        MigrationReport.Document document = report.document();
        command.print(document, () -> MigrationReport.text(document, all));
        return document.isComplete() ? ExitCode.OK : ExitCode.PARTIAL;
    }

    /** If imports need approval, this is the request that is approved. */
    private static void announce(
            AdminClient client, TokenTarget token, String source, List<List<Candidate>> batches, int total)
            throws CliException {
        ByteArrayOutputStream digests = new ByteArrayOutputStream();
        for (List<Candidate> batch : batches) {
            byte[] text = Batches.text(batch);
            digests.writeBytes(Sha256.newDigest().digest(text));
            Arrays.fill(text, (byte) 0);
        }
        try (Pin announced = RequestFields.base64(digests.toByteArray())) {
            client.call(KeyApi.START_MIGRATION, new Migrations.Start(source, total, announced), token);
        }
    }

    private static List<Migrations.MigratedObject> send(
            AdminClient client, TokenTarget token, List<Candidate> batch, boolean dryRun) throws CliException {
        byte[] text = Batches.text(batch);
        try (Pin objects = RequestFields.ascii(text)) {
            return client.call(KeyApi.MIGRATE_BATCH, new Migrations.Batch(objects, dryRun), token)
                    .value()
                    .objects();
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }
}
