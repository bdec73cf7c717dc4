package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the defaults and ranges that the configuration reader really uses into the tables of the configuration page.
 * Run with {@code -Dcraton.golden.update=true} to update the page.
 */
class ConfigurationPageTest {
    private static final Path PAGE = Repository.resolve("docs/reference/configuration.md");
    private static final Pattern RANGE = Pattern.compile("a whole number from (\\d+) to (\\d+)");

    /** Every optional section, with only its required settings. {@code []} stands for the one entry of a list. */
    private static final String REQUIRED = """
            cluster.nodes[].name = n1
            cluster.nodes[].host = 127.0.0.1
            cluster.nodes[].raft-port = 7101
            cluster.nodes[].actor-port = 7102
            gateway.tls.host = 127.0.0.1
            gateway.tls.port = 7106
            gateway.per-application = {}
            kms.port = 7110
            kmip = {}
            admin.port = 7103
            admin.operators.authorities = node.pem
            admin.operators.revocation-lists = none
            admin.console.port = 7104
            admin.health.port = 7105
            jmx.port = 7203
            sign-in.directories[].name = directory
            sign-in.directories[].servers = [{host = ldap, port = 636}]
            sign-in.directories[].authorities = ca.pem
            sign-in.directories[].account.dn = "dc=example"
            sign-in.directories[].account.password-file = cluster.key
            sign-in.directories[].people.base = "dc=example"
            sign-in.directories[].groups.base = "dc=example"
            sign-in.oidc[].name = oidc
            sign-in.oidc[].issuer = "https://example.org"
            sign-in.oidc[].client.id = hsm
            sign-in.oidc[].client.secret-file = cluster.key
            sign-in.oidc[].client.redirect = "https://example.org/sign-in/oidc/oidc/return"
            audit.syslog.host = syslog
            audit.syslog.authorities = ca.pem
            devices.NAME.arrangement = shared
            devices.NAME.module = ca.pem
            devices.NAME.token = token
            devices.NAME.pin-file = cluster.key
            backup.s3.url = "https://example.org"
            backup.s3.bucket = bucket
            backup.s3.credentials-file = cluster.key
            """;

    /** The page describes these defaults in words, because they depend on the machine or on other settings. */
    private static final Set<String> DEPENDENT = Set.of(
            "audit.keep-megabytes",
            "backup.directory",
            "crypto.threads",
            "devices.NAME.sessions",
            "gateway.tls.advertised-port");

    @Test
    void thePageHasTheDefaultsAndRangesOfTheCode(@TempDir Path directory) throws Exception {
        NodeFiles files = files(directory, REQUIRED);
        Map<String, String> defaults = parse(files.load().settings().describe().replace("[0]", "[]"));
        Set<String> given = parse(Files.readString(files.file()) + REQUIRED).keySet();
        defaults.keySet().removeIf(key -> given.contains(key) || DEPENDENT.contains(key) || key.contains(".servers[]"));

        StringBuilder page = new StringBuilder();
        for (String line : Files.readAllLines(PAGE)) {
            // The cells are: nothing, setting, meaning, default, allowed values.
            String[] cells = line.split("\\|", -1);
            if (line.startsWith("| `") && cells.length > 4) {
                String key = cells[1].strip().replace("`", "");
                if (defaults.containsKey(key)) {
                    cells[3] = " `" + defaults.remove(key) + "` ";
                }
                if (cells[4].matches(" \\d+ (to \\d+|or more)(;.*| )")) {
                    cells[4] = cells[4].replaceFirst("\\d+ (to \\d+|or more)", range(directory, key));
                }
            }
            page.append(String.join("|", cells)).append('\n');
        }

        assertThat(defaults).as("settings that the page lacks").isEmpty();
        Golden.verify(PAGE, page.toString());
    }

    /** The range that the reader names when it refuses a negative number. */
    private static String range(Path directory, String key) {
        try {
            files(directory, REQUIRED + key.replace("EFFECT", "cluster") + " = -1")
                    .load();
        } catch (ConfigurationException e) {
            Matcher range = RANGE.matcher(String.valueOf(e.getMessage()));
            if (range.find()) {
                return range.group(1) + (range.group(2).length() > 8 ? " or more" : " to " + range.group(2));
            }
        }
        throw new AssertionError(key + " is not a number with a range");
    }

    private static NodeFiles files(Path directory, String settings) {
        NodeFiles files = new NodeFiles(directory);
        Map<String, String> entries = new LinkedHashMap<>();
        parse(settings).forEach((key, value) -> {
            String[] listAndKey = key.split("\\[]\\.", 2);
            if (listAndKey.length == 1) {
                files.with(key, value);
            } else {
                entries.merge(listAndKey[0], listAndKey[1] + " = " + value, (a, b) -> a + ", " + b);
            }
        });
        entries.forEach((list, entry) -> files.with(list, "[{" + entry + "}]"));
        return files;
    }

    private static Map<String, String> parse(String lines) {
        return lines.lines()
                .map(line -> line.split(" = ", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, later) -> later, TreeMap::new));
    }
}
