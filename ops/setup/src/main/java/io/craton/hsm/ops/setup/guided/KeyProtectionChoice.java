package io.craton.hsm.ops.setup.guided;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.SecretSource;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.LocalOperator;
import java.io.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How {@code setup} protects the cluster key file. Without a choice, the file stays plain and raises an alert. */
final class KeyProtectionChoice {
    private static final List<ProtectionMethod> OFFERED =
            List.of(ProtectionMethod.PASSPHRASE, ProtectionMethod.TPM, ProtectionMethod.FILE);

    private static final String QUESTION = """
            The cluster key and a node's disk together open every token that is unattended or logged in.
            How do you want to protect the cluster key? You can change this later, also to shares.

              passphrase  Someone enters a passphrase whenever a node starts.
              tpm         Each node starts by itself with its TPM. A passphrase is for recovery.
              file        Not at all: anyone who gets a disk also has the key.

            """;

    @Option(
            names = "--key-protection",
            paramLabel = "METHOD",
            description = "How to protect the cluster key: passphrase, tpm or file (no protection). By default,"
                    + " you are asked. Without a terminal, the key stays unprotected and raises an alert.")
    private @Nullable String word;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "Read the cluster key's passphrase from FILE instead of prompting.")
    private @Nullable String passphraseFile;

    void check(GuidedCommand command, NodeOptions options) {
        if (word != null && named(word).isEmpty()) {
            throw command.usage("--key-protection must be passphrase, tpm or file");
        }
        if (word != null && options.keyCredential()) {
            throw command.usage("--key-protection cannot be used with --key-credential");
        }
        if (passphraseFile != null
                && named(word).filter(it -> it != ProtectionMethod.FILE).isEmpty()) {
            throw command.usage("--passphrase-file needs --key-protection passphrase or tpm");
        }
    }

    private static Optional<ProtectionMethod> named(@Nullable String word) {
        return Optional.ofNullable(word).flatMap(ProtectionMethod::named).filter(OFFERED::contains);
    }

    /** Asks for the method if necessary, and records it for {@link #apply}. Returns the change to the node's files. */
    UnaryOperator<Map<NodeFile, byte[]>> choose(Installation installation) {
        Optional<ProtectionMethod> method = named(word).or(KeyProtectionChoice::ask);
        SafeFiles.write(
                pending(installation), method.map(ProtectionMethod::word).orElse(""), FileAccess.PRIVATE);
        return method.equals(Optional.of(ProtectionMethod.FILE))
                ? KeyProtectionChoice::acceptingPlainFile
                : UnaryOperator.identity();
    }

    private static Optional<ProtectionMethod> ask() {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            return Optional.empty();
        }
        console.printf("%s", QUESTION);
        while (true) {
            String answer = console.readLine("Enter passphrase, tpm or file: ");
            if (answer == null) {
                throw new SetupException("no method was entered; run the command again");
            }
            if (named(answer.strip()).isPresent()) {
                return named(answer.strip());
            }
        }
    }

    private static Map<NodeFile, byte[]> acceptingPlainFile(Map<NodeFile, byte[]> files) {
        Map<NodeFile, byte[]> changed = new EnumMap<>(files);
        changed.computeIfPresent(
                NodeFile.CONFIGURATION,
                (_, text) -> NodeConf.parse(new String(text, UTF_8))
                        .withoutKeyFileAlert()
                        .text()
                        .getBytes(UTF_8));
        return changed;
    }

    /** Has the running node protect its key file. An option replaces the method of an interrupted run. */
    void apply(Installation installation, Retry retry, Consumer<String> progress) throws InterruptedException {
        Path pending = pending(installation);
        if (!Files.exists(pending)) {
            return;
        }
        Optional<ProtectionMethod> method = named(word).or(() -> named(SafeFiles.readText(pending)));
        if (method.isEmpty()) {
            progress.accept("The cluster key is in a plain file, which raises an alert. Protect it with"
                    + " \"craton-admin cluster key protect\" (see docs/operate/cluster-key-protection.md).");
        } else if (method.get() != ProtectionMethod.FILE) {
            LocalOperator api = new LocalOperator(installation, "security-officer");
            // Replacing a protection needs approval, so a passphrase that is entered now would not take effect.
            if (api.read(ClusterKeyApi.PROTECTION_SHOW).method().equals(ProtectionMethod.FILE.word())) {
                protect(api, method.get());
            } else {
                progress.accept(
                        "An earlier run has protected the cluster key. The passphrase of that run stays in use.");
            }
            retry.until(
                    Retry.REMOTE,
                    () -> api.read(ClusterKeyApi.PROTECTION_SHOW).complete()
                            ? Optional.empty()
                            : Optional.of("the node has not rewritten its key file yet"));
            progress.accept("Replacing the first cluster key, which was in a plain file...");
            replaceKey(api, retry, progress);
            progress.accept(
                    "The cluster key file is protected. Keep the passphrase safe: without it, no backup can be restored.");
        }
        SafeFiles.delete(pending);
    }

    /** A deleted file can be recovered from the disk, so the first key must not encrypt any token. Continues an earlier run. */
    private static void replaceKey(LocalOperator api, Retry retry, Consumer<String> progress)
            throws InterruptedException {
        if (api.read(ClusterKeyApi.SHOW).keys().size() == 1) {
            api.call(ClusterKeyApi.BEGIN, new Empty());
        }
        retry.until(Retry.LOCAL, () -> {
            ClusterKeyApi.KeyRing ring = api.read(ClusterKeyApi.SHOW);
            if (ring.coming() == null) {
                return Optional.ofNullable(ring.waitingFor());
            }
            List<String> holders = ring.keys().getLast().storedBy();
            if (holders != null && !holders.isEmpty()) {
                api.call(ClusterKeyApi.ACTIVATE, new Empty());
            }
            return Optional.of("the node does not use the new key yet");
        });
        if (Boolean.TRUE.equals(api.read(ClusterKeyApi.SHOW).backupsNeedOldKey())) {
            progress.accept(
                    "The first cluster key was not deleted, because backups need it. Copy the key file to a safe"
                            + " place, and run \"craton-admin cluster key finish --old-key-saved\".");
        } else {
            api.call(ClusterKeyApi.FINISH, new ClusterKeyApi.FinishRequest(null));
        }
    }

    private void protect(LocalOperator api, ProtectionMethod method) {
        try (Pin passphrase = new Pin(
                SecretSource.readNew(passphraseFile, "Passphrase (at least 16 characters)", "--passphrase-file"))) {
            api.call(ClusterKeyApi.PROTECT, new ClusterKeyApi.ProtectRequest(method.word(), passphrase, null, null));
        } catch (CliException | SetupException e) {
            throw new SetupException(
                    "the cluster key is not protected yet (" + e.getMessage()
                            + "); run the command again, perhaps with another --key-protection",
                    e);
        }
    }

    private static Path pending(Installation installation) {
        return installation.configuration().resolve("unfinished-key-protection");
    }
}
