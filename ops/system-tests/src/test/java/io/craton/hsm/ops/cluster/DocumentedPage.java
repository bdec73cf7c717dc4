package io.craton.hsm.ops.cluster;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the commands of a page of the documentation. Blocks that are indented or name a language are left out. */
public final class DocumentedPage {
    private static final Duration DEADLINE = Duration.ofMinutes(6);

    /** Provides the installed commands, and the variables of docs/install/README.md. */
    public static final String ENVIRONMENT = "eval \"$('" + Repository.resolve("bin/craton") + "' env)\"\n";

    private DocumentedPage() {}

    /** Runs the page in {@code directory} with the cluster's token, and returns the output. */
    public static String run(String page, TestCluster cluster, Path directory) throws IOException {
        return shell(commands(page).replace("$CRATON_TOKEN", cluster.token()), cluster, directory);
    }

    /** @param page a path in the repository */
    public static String commands(String page) throws IOException {
        return blocks(page, "", "");
    }

    /** The blocks in a language, or without one, including those that are indented in lists. */
    public static String blocks(String page, String language) throws IOException {
        return blocks(page, language, " *");
    }

    /** The blocks that are only indented. They are examples, which often need files or names of the reader. */
    public static String examples(String page) throws IOException {
        return Pattern.compile("(?m)(?<=\n\n)(?: {4}.*\n)+")
                .matcher(Files.readString(Repository.resolve(page)))
                .results()
                .map(block -> block.group().replaceAll("(?m)^ +", ""))
                .collect(Collectors.joining());
    }

    private static String blocks(String page, String language, String indentation) throws IOException {
        return Pattern.compile("(?ms)^" + indentation + "```(\\w*)\n(.*?)^" + indentation + "```")
                .matcher(Files.readString(Repository.resolve(page)))
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2))
                .collect(Collectors.joining());
    }

    /** The start of a script in which a second security officer approves each request, and the command is then repeated. */
    public static String approving(Path secondOfficer) {
        return """
                craton-admin() {
                  command craton-admin "$@" 2>last-errors && { cat last-errors; return; }
                  cat last-errors
                  request=$(grep -oPm1 'Request \\K[0-9a-f]+(?=:)' last-errors) || return 1
                  command craton-admin approval approve "$request" --certificate %1$s.pem --private-key %1$s.key
                  command craton-admin "$@"
                }
                """.formatted(secondOfficer);
    }

    /** Runs a script in {@code directory} until a command fails, and returns the output. */
    public static String shell(String script, TestCluster cluster, Path directory) {
        return cluster.run(
                Map.of(
                        "CRATON_HOME",
                        cluster.home().toString(),
                        "CRATON_ADMIN_CONFIG",
                        directory.resolve("shell.conf").toString()),
                DEADLINE,
                "bash",
                "-ec",
                "cd '" + directory + "'\n" + ENVIRONMENT + script);
    }
}
