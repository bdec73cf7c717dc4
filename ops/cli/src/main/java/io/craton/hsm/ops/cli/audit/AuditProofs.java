package io.craton.hsm.ops.cli.audit;

import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.Proof;
import io.craton.hsm.formats.log.Proofs;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.NodeKeys;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates and verifies proofs that can be checked with the nodes' public keys alone. These commands work offline. */
final class AuditProofs {
    private static final String FILES = "Files or directories from 'audit export'.";

    private AuditProofs() {}

    /** Base class of the commands that create and print a proof. */
    abstract static class ProofCommand extends AdminCommand {
        abstract Proof make() throws IOException, AuditLogException, CliException;

        @Override
        public Integer call() throws CliException {
            try {
                Object document = make().document();
                print(document, () -> OutputFormat.json.text(document));
                return ExitCode.OK;
            } catch (AuditLogException e) {
                throw new CliException(ExitCode.FAILED, String.valueOf(e.getMessage()));
            } catch (IOException e) {
                throw new CliException(ExitCode.FAILED, "cannot read: " + FileErrors.describe(e));
            }
        }
    }

    @Command(
            name = "prove",
            description = {
                "Print a proof that one record is part of the audit log. Works offline.",
                "",
                "Example:",
                "  craton-admin audit prove n1 42 logs/n1 > proof"
            })
    static final class OfRecord extends ProofCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = "Node that wrote the record.")
        private String node = "";

        @Parameters(index = "1", paramLabel = "RECORD", description = "Sequence number of the record.")
        private long sequence;

        @Parameters(index = "2..*", arity = "1..*", paramLabel = "FILE", description = FILES)
        private List<Path> files = List.of();

        @Override
        Proof make() throws IOException, AuditLogException {
            return Proofs.of(files).ofRecord(node, sequence);
        }
    }

    @Command(
            name = "prove-growth",
            description = {
                "Print a proof that older records were not changed. Works offline.",
                "A checkpoint is a signed hash of the audit log. The proof shows that records were only"
                        + " added since then."
            })
    static final class OfGrowth extends ProofCommand {
        @Parameters(index = "0", paramLabel = "CHECKPOINT", description = "File with the older checkpoint.")
        private Path from = Path.of("");

        @Option(
                names = "--new-checkpoint",
                paramLabel = "FILE",
                description = "File with the newer checkpoint (default: the latest).")
        private @Nullable Path to;

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "FILE", description = FILES)
        private List<Path> files = List.of();

        @Override
        Proof make() throws IOException, AuditLogException, CliException {
            Proofs proofs = Proofs.of(files);
            return proofs.ofGrowth(readCheckpoint(from), to == null ? proofs.latest() : readCheckpoint(to));
        }

        private static Checkpoint.Signed readCheckpoint(Path file) throws IOException, CliException {
            return Checkpoint.parse(read(file))
                    .orElseThrow(() -> new CliException(ExitCode.USAGE, file + " is not a checkpoint"));
        }
    }

    @Command(
            name = "check-proof",
            description = {
                "Verify a proof from 'audit prove' or 'audit prove-growth'. Works offline.",
                "Exits with code 1 if the proof is invalid.",
                "",
                "Example:",
                "  craton-admin audit check-proof --audit-keys keys proof"
            })
    static final class Check extends AdminCommand {
        @Parameters(paramLabel = "PROOF", description = "File with the proof.")
        private Path file = Path.of("");

        @Option(
                names = "--audit-keys",
                required = true,
                paramLabel = "FILE",
                description = "The nodes' public keys, as printed by 'audit keys'.")
        private Path keys = Path.of("");

        @Override
        public Integer call() throws CliException {
            try {
                Proof proof = Proof.parse(read(file).getBytes(StandardCharsets.UTF_8));
                Optional<String> flaw = proof.flaw(NodeKeys.read(keys));
                if (flaw.isPresent()) {
                    throw new CliException(ExitCode.FAILED, "invalid proof: " + flaw.get());
                }
                return done(Map.of("proved", true), describe(proof));
            } catch (CorruptRecordException e) {
                throw new CliException(ExitCode.FAILED, "invalid proof: " + e.getMessage());
            } catch (IOException e) {
                throw new CliException(ExitCode.FAILED, "cannot read: " + FileErrors.describe(e));
            }
        }

        private static String describe(Proof proof) {
            return switch (proof) {
                case Proof.OfRecord record -> "Valid proof for this record: " + record.line();
                case Proof.OfGrowth growth ->
                    "Valid proof: the audit tree grew from "
                            + growth.from().checkpoint().size() + " to "
                            + growth.to().checkpoint().size() + " anchors.";
            };
        }
    }

    private static String read(Path file) throws IOException {
        return TextInput.read(file, Proof.MAX_BYTES);
    }
}
