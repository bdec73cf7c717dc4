package io.craton.hsm.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules about production code that show only in its text. */
class SourceRulesTest {
    /** The JDK, the operating system and libraries tell these causes apart only by their messages. */
    private static final Set<String> READ_FOREIGN_MESSAGES =
            Set.of("Disk.java", "LogLayout.java", "NodeStartException.java", "RatisServer.java");

    private static final Pattern COMPARED_MESSAGE =
            Pattern.compile("(getMessage|detail)\\(\\)\\)?\\s*\\.(equals|contains|startsWith|endsWith|matches)\\("
                    + "|\\.reason\\(\\)\\s*\\.(equals\\([A-Z_\"]+[^.]*\\)|startsWith\\(|endsWith\\(|contains\\()"
                    + "|\\.equals\\((\\w+\\.)?(getMessage|detail)\\(\\)\\)");

    @Test
    void keepsTheEdgeFreeOfDeepNesting() throws IOException {
        Path edge = Path.of("io", "craton", "hsm", "actors", "edge");
        assertThat(matching(
                        Pattern.compile("^ {32,}\\S", Pattern.MULTILINE),
                        file -> file.toString().contains(edge.toString())))
                .isEmpty();
    }

    @Test
    void branchesOnNoMessageOfItsOwn() throws IOException {
        assertThat(matching(COMPARED_MESSAGE, _ -> true))
                .filteredOn(file -> !READ_FOREIGN_MESSAGES.contains(file))
                .isEmpty();
    }

    /** The console and programs get these texts too. The command line adds its options by the code of the cause. */
    @Test
    void namesNoCommandLineOptionInResponses() throws IOException {
        Pattern option = Pattern.compile("^[^/*\\n]*\"[^\"\\n]*[ (']--[a-z]", Pattern.MULTILINE);
        Pattern responding = Pattern.compile("/hsm/(core|auth|keys|kms|kmip|ops/(api|http|rest|route))/");

        assertThat(matching(option, file -> responding.matcher(file.toString()).find()))
                .isEmpty();
    }

    @Test
    void commandsUseJsonTreesOnlyForTransportInputAndOutput() throws IOException {
        Pattern commands = Pattern.compile("/hsm/ops/(cli(?!/client/)|setup)/");

        assertThat(matching(
                        Pattern.compile("(Json|Object|Array)Node"),
                        file -> commands.matcher(file.toString()).find()))
                .containsExactlyInAnyOrder(
                        "OutputFormat.java",
                        "PagedOutput.java",
                        "Paging.java",
                        "Export.java",
                        "KeyExport.java",
                        // It edits objects of Kubernetes, whose other members it must keep.
                        "KubernetesSecrets.java",
                        "StateFile.java");
    }

    @Test
    void neverAcceptsInAMethodThatRefuses() throws IOException {
        Pattern accepting = Pattern.compile(" refused\\([^)]*\\) \\{[^}]*(Accepted<|Decision\\.accepted\\()");
        assertThat(matching(accepting, _ -> true)).isEmpty();
    }

    /** Other readers would keep a byte order mark, or replace invalid bytes. */
    @Test
    void readsTheTextOfUsersOnlyWithTextInput() throws IOException {
        Pattern readsText = Pattern.compile("Files(\\.|::)(readString|readAllLines|lines|newBufferedReader)\\b"
                + "|new (InputStreamReader|FileReader|Scanner|UnicodeReader)\\(|ConfigFactory\\.parse(File|URL)"
                + "|System\\.in\\.read");
        Pattern decodesBytesOfAFile = Pattern.compile("(?s)\\A(?=.*(Files(\\.|::)(readAllBytes|newInputStream)"
                + "|new FileInputStream|SafeFiles\\.read\\(|System\\.in\\b))"
                + ".*(new String\\(|\\.read(Tree|Value)\\(|\\.createParser\\(|\\.newDecoder\\(|UTF_8\\.decode\\()");
        Pattern readsOnlyItsOwnFiles = Pattern.compile("/hsm/(raft|audit|formats/log|ops/(upgrade|conversion))/");
        Predicate<Path> isCovered =
                file -> !readsOnlyItsOwnFiles.matcher(file.toString()).find();

        assertThat(matching(readsText, isCovered))
                .isSubsetOf(
                        "TextInput.java",
                        // They read the kernel's files, or what Craton HSM or its build has written.
                        "BuildRecord.java",
                        "ClusterHome.java",
                        "CommandReference.java",
                        "ComponentList.java",
                        "DeviceHost.java",
                        "ExitReason.java",
                        "FileIntegrity.java",
                        "PendingRevocations.java",
                        "ProcessInfo.java",
                        "SecretFile.java",
                        "TcpSocket.java",
                        "TrafficFile.java",
                        "TrainingServer.java");
        assertThat(matching(decodesBytesOfAFile, isCovered))
                .isSubsetOf(
                        "TextInput.java",
                        // It needs the digest of the bytes, which it passes to TextInput.
                        "CeremonyPlan.java",
                        // It streams test vectors, which can be compressed and larger than the memory.
                        "VectorFile.java",
                        // They decode only what Craton HSM has written.
                        "TokenBackupKey.java",
                        "TokenStore.java");
    }

    /** By default, picocli puts the content of a file in place of {@code @FILE}, and prints it in its errors. */
    @Test
    void takesArgumentsThatBeginWithAnAtSignLiterally() throws IOException {
        Pattern expanding = Pattern.compile(
                "(?s)\\A(?!.*(ProgramArguments\\.guarded\\(|setExpandAtFiles\\(false\\)))" + ".*new CommandLine\\(");
        assertThat(matching(expanding, _ -> true)).isEmpty();
    }

    @Test
    void movesFilesAtomicallyInOneClass() throws IOException {
        assertThat(matching(Pattern.compile("ATOMIC_MOVE"), _ -> true)).containsExactly("AtomicFiles.java");
    }

    @Test
    void rejectsUnexpectedRepliesOfActorsInOneClass() throws IOException {
        assertThat(matching(Pattern.compile("\"unexpected reply"), _ -> true)).containsExactly("Asks.java");
    }

    @Test
    void showsRecordsInTheConsoleAndJmxAndNoJsonTrees() throws IOException {
        assertThat(matching(
                        Pattern.compile("JsonNode"),
                        file -> file.toString().matches(".*/hsm/ops/(console|jmx)/.*|.*\\.jte")))
                .isEmpty();
    }

    @Test
    void keepsTheLinesOfTemplatesWithin160Columns() throws IOException {
        assertThat(matching(
                        Pattern.compile("^.{161}", Pattern.MULTILINE),
                        file -> file.toString().endsWith(".jte")))
                .isEmpty();
    }

    private static List<String> matching(Pattern forbidden, Predicate<Path> isCovered) throws IOException {
        List<String> found = new ArrayList<>();
        int covered = 0;
        for (Path module : Repository.modules()) {
            Path sources = module.resolve("src/main");
            if (!Files.isDirectory(sources)) {
                continue;
            }
            try (Stream<Path> all = Files.walk(sources)) {
                for (Path file : all.filter(it -> it.toString().matches(".*\\.(java|jte)"))
                        .filter(isCovered)
                        .toList()) {
                    covered++;
                    if (forbidden.matcher(Files.readString(file)).find()) {
                        found.add(file.getFileName().toString());
                    }
                }
            }
        }
        assertThat(covered).isPositive();
        return found;
    }
}
