package io.craton.hsm.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the documentation against the code. Runs in the module's directory, as Maven does. */
class DocumentsTest {

    @Test
    void theExampleOfTheConfigurationPageIsAConfiguration(@TempDir Path directory) throws Exception {
        new NodeFiles(directory)
                .write("operators.pem", "-----BEGIN CERTIFICATE-----\n")
                .write("operators.crl", "DER")
                .write("applications.pem", "-----BEGIN CERTIFICATE-----\n");
        Matcher example =
                Pattern.compile("(?s)```\n(cluster \\{.*?)```").matcher(read("docs/reference/configuration.md"));
        assertThat(example.find()).isTrue();
        Path file = Files.writeString(directory.resolve("node.conf"), example.group(1));

        assertThat(NodeConfiguration.load(file).cluster().nodes()).hasSize(3);
    }

    @Test
    void theDependenciesPageNamesTheVersionsOfTheBuild() throws IOException {
        String page = read("docs/reference/dependencies.md");
        Matcher version = Pattern.compile("<([a-z-]+)\\.version>([0-9.]+)</").matcher(read("pom.xml"));
        List<String> versions = version.results()
                .filter(found -> !found.group(1).equals("scala.binary"))
                .map(found -> found.group(2))
                .toList();
        assertThat(versions)
                .hasSizeGreaterThan(15)
                .allSatisfy(each -> assertThat(page).contains("| " + each + " |"));
    }

    @Test
    void theTableOfProgramsLeadsToEveryGuide() throws IOException {
        String table = read("docs/integrate/README.md");
        try (Stream<Path> guides = Files.list(Repository.resolve("docs/integrate"))) {
            assertThat(guides.map(guide -> guide.getFileName().toString()).filter(name -> !name.equals("README.md")))
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(table).contains("](" + name));
        }
    }

    @Test
    void relativeLinksOfTheDocumentsLeadSomewhere() throws IOException {
        assertThat(pages()).isNotEmpty().allSatisfy(DocumentsTest::checkLinks);
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Stream.concat(Files.list(Repository.ROOT), Files.walk(Repository.resolve("docs")))) {
            return files.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }

    @Test
    void everyDefenceInTheSecurityPolicyLinksToTestsThatExist() throws IOException {
        String policy = read("SECURITY.md");
        String defences = policy.substring(
                policy.indexOf("## What it defends against"), policy.indexOf("## What it does not defend against"));
        Map<String, String> files = matches("(?m)^\\[(\\w+)]: (.*/src/test/.*)$", policy).stream()
                .collect(Collectors.toMap(link -> link.group(1), link -> link.group(2)));

        assertThat(matches("(?m)^- .*(\\n  .*)*", defences))
                .isNotEmpty()
                .allSatisfy(defence -> assertThat(matches("\\[(\\w+)]\\[(\\w+)]", defence.group()))
                        .as(defence.group())
                        .isNotEmpty()
                        .allSatisfy(test -> assertThat(files)
                                .hasEntrySatisfying(
                                        test.group(2),
                                        file -> assertThat(Repository.resolve(file))
                                                .content()
                                                .contains("void " + test.group(1) + "("))));
    }

    private static List<MatchResult> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().toList();
    }

    private static void checkLinks(Path document) throws IOException {
        Matcher link = Pattern.compile("]\\((?!https?:|#)([^)#\\s]+)").matcher(Files.readString(document));
        while (link.find()) {
            assertThat(document.resolveSibling(link.group(1)))
                    .as("link in " + document)
                    .exists();
        }
    }

    private static String read(String file) throws IOException {
        return Files.readString(Repository.resolve(file));
    }
}
