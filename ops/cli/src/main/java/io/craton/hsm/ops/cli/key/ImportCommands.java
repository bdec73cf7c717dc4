package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.SecretSource;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.cli.migration.Batches;
import io.craton.hsm.ops.cli.migration.Candidate;
import io.craton.hsm.ops.cli.migration.ModuleSource;
import io.craton.hsm.ops.cli.migration.SoftHsmSource;
import io.craton.hsm.ops.cli.migration.Source;
import io.craton.hsm.ops.cli.migration.SourceException;
import io.craton.hsm.ops.cli.migration.SourceObject;
import io.craton.hsm.ops.program.ExitCode;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Migrates all objects of another token. */
@Command(
        name = "import",
        description = "Migrate the objects of a SoftHSM2 token or of another PKCS#11 module.",
        subcommands = {ImportCommands.SoftHsm.class, ImportCommands.Pkcs11.class})
public final class ImportCommands {
    private static final String REPEATABLE =
            "The source is not changed. Objects that the token already has are skipped, so you can repeat the command. Exits with 11 if some objects cannot be migrated.";

    private ImportCommands() {}

    @Command(
            name = "softhsm",
            description = {
                "Migrate a SoftHSM2 token from its files, including keys that are sensitive and not extractable.",
                REPEATABLE,
                "",
                "Example: craton-admin import softhsm /var/lib/softhsm/tokens --token payments --dry-run"
            })
    static final class SoftHsm extends Migrate {
        @Parameters(paramLabel = "DIRECTORY", description = "SoftHSM2's token directory (directories.tokendir).")
        private Path directory = Path.of("");

        @Override
        Source open(@Nullable String label) throws SourceException {
            return SoftHsmSource.open(directory, label);
        }
    }

    @Command(
            name = "pkcs11",
            description = {
                "Migrate a token of a PKCS#11 module: everything that it lets a user read or wrap.",
                REPEATABLE,
                "",
                "Example: craton-admin import pkcs11 /opt/vendor/lib/pkcs11.so --source-token old --token payments"
            })
    static final class Pkcs11 extends Migrate {
        @Parameters(paramLabel = "MODULE", description = "Path of the module (a shared library).")
        private Path module = Path.of("");

        @Override
        Source open(@Nullable String label) throws SourceException {
            return ModuleSource.open(module.toAbsolutePath(), label);
        }
    }

    abstract static class Migrate extends AdminCommand {
        /** All objects and their report must fit into the heap of this program. */
        private static final int MAX_OBJECTS = 10_000;

        private static final long MAX_BYTES = 24L << 20;

        @Mixin
        private TokenLogin login = new TokenLogin();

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

        @Option(names = "--dry-run", description = "Let the token check every object, and change nothing.")
        private boolean dryRun;

        @Option(names = "--all", description = "List every object in the table, not only those with a note.")
        private boolean all;

        abstract Source open(@Nullable String label) throws SourceException;

        @Override
        public Integer call() throws CliException {
            AdminClient client = client();
            List<Candidate> objects = new ArrayList<>();
            try {
                String source = read(objects);
                return login.within(client, (_, session) -> migrate(client, session, source, objects));
            } finally {
                objects.forEach(Candidate::close);
            }
        }

        /** Returns the description of the source. */
        private String read(List<Candidate> objects) throws CliException {
            try (Source source = open(sourceToken)) {
                login(source);
                List<SourceObject> found = source.objects();
                progress("Reading " + found.size() + " objects of " + source.description() + ".");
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
                throw new CliException(
                        e.isWrongPin() ? ExitCode.DENIED : ExitCode.FAILED, String.valueOf(e.getMessage()));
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

        private int migrate(AdminClient client, String session, String source, List<Candidate> objects)
                throws CliException {
            List<List<Candidate>> batches = Batches.of(objects);
            int total = batches.stream().mapToInt(List::size).sum();
            if (!dryRun && total > 0) {
                announce(client, session, source, batches, total);
            }
            MigrationReport report = new MigrationReport(source, dryRun, objects);
            int done = 0;
            for (List<Candidate> batch : batches) {
                try {
                    report.add(batch, send(client, session, batch));
                } catch (CliException e) {
                    note("Stopped after " + done + " of " + total + " objects. Repeat the command to continue.");
                    throw e;
                }
                done += batch.size();
                progress((dryRun ? "Checked " : "Processed ") + done + " of " + total + " objects.");
            }
            JsonNode document = report.document();
            print(document, () -> MigrationReport.text(document, all));
            return MigrationReport.isComplete(document) ? ExitCode.OK : ExitCode.PARTIAL;
        }

        /** If imports need approval, this is the request that is approved. */
        private static void announce(
                AdminClient client, String session, String source, List<List<Candidate>> batches, int total)
                throws CliException {
            ByteArrayOutputStream digests = new ByteArrayOutputStream();
            for (List<Candidate> batch : batches) {
                byte[] text = Batches.text(batch);
                digests.writeBytes(Sha256.newDigest().digest(text));
                Arrays.fill(text, (byte) 0);
            }
            try (RequestBody body = new RequestBody()) {
                body.put("source", source).put("objects", total).base64("batches", digests.toByteArray());
                client.send(AdminOperation.MIGRATION_START, body, session);
            }
        }

        private JsonNode send(AdminClient client, String session, List<Candidate> batch) throws CliException {
            byte[] text = Batches.text(batch);
            try (RequestBody body = new RequestBody()) {
                body.ascii("objects", text).put("dryRun", dryRun);
                return client.send(AdminOperation.MIGRATION_BATCH, body, session)
                        .path("objects");
            } finally {
                Arrays.fill(text, (byte) 0);
            }
        }
    }
}
