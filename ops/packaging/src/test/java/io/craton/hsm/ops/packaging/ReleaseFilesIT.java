package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that {@code bin/package} builds for a release, except those that need a cross-compiler. */
@Tag("long")
@Tag("own-cluster")
class ReleaseFilesIT {
    private static final List<String> ARGUMENTS = List.of(
            "--allow-outdated-openssl",
            "node",
            "client-deb",
            "client-rpm",
            "client-tarball",
            "admin",
            "kubernetes",
            "device",
            "image",
            "helm");

    @TempDir
    static Path directory;

    private static Path output;
    private static List<Path> files;

    @BeforeAll
    static void build() {
        Packages.assumePrograms("dpkg-deb");
        output = directory.resolve("first");
        files = Result.of(Packages.command(output, ARGUMENTS))
                .succeeds()
                .out()
                .lines()
                .map(Path::of)
                .toList();
    }

    @Test
    void listsEveryFileInTheChecksums() {
        Result check = Result.of(new ProcessBuilder("sha256sum", "--check", "SHA256SUMS").directory(output.toFile()));
        assertThat(check.succeeds().out().lines()).hasSize(files.size() - 1);
        assertThat(output.resolve("SHA256SUMS.asc")).doesNotExist();
    }

    @Test
    void buildsTheSameFilesAgainInAnotherEnvironment() {
        Path second = directory.resolve("second");
        ProcessBuilder builder = Packages.command(second, ARGUMENTS);
        builder.command().addAll(0, List.of("sh", "-c", "umask 077 && exec \"$@\"", "sh"));
        builder.environment().put("TZ", "Asia/Tokyo");
        builder.environment()
                .put("CRATON_PACKAGE_CACHE", directory.resolve("cache").toString());
        Result.of(builder).succeeds();
        assertThat(second.resolve("SHA256SUMS")).hasSameTextualContentAs(output.resolve("SHA256SUMS"));
    }

    @Test
    void lintianFindsNoErrors() {
        Packages.assumePrograms("lintian");
        assertThat(endingWith(".deb"))
                .hasSize(4)
                .allSatisfy(deb -> Result.of("lintian", "--fail-on", "error", deb.toString())
                        .succeeds());
    }

    @Test
    void billsOfMaterialsIncludeWhatMavenDoesNotSee() throws IOException {
        for (Path file : endingWith(".cdx.json")) {
            JsonNode bill = new ObjectMapper().readTree(file.toFile());
            List<String> names = new ArrayList<>();
            bill.path("components").forEach(each -> names.add(each.path("name").asText()));
            assertThat(bill.findValuesAsText("bom-ref")).isNotEmpty().doesNotHaveDuplicates();
            if (bill.at("/metadata/component/name").asText().matches("craton-hsm-(node|image).*")) {
                assertThat(names)
                        .contains("openjdk", "openssl", "bc-fips", "AmazonCorrettoCryptoProvider", "ratis-server");
            }
        }
        assertThat(endingWith(".cdx.json")).hasSize(12);
    }

    @Test
    void archivesCarryTheLicenceTextsOfWhatTheyContain() {
        assertThat(notices("client")).contains("======== openssl", "TERMS AND CONDITIONS FOR USE");
        assertThat(notices("node"))
                .contains("Apache Pekko\nCopyright", "CLASSPATH", "The OpenLDAP Public License", "======== furo")
                .contains("The LevelDB Authors", "the fiat-crypto authors", "Mike Bostock");
        assertThat(notices("device")).contains("no third-party software");
    }

    private static String notices(String part) {
        String script = "tar -xOf %s/craton-hsm-%s-*.tar.gz --wildcards '*/THIRD-PARTY-NOTICES'";
        return Result.of("sh", "-c", script.formatted(output, part)).succeeds().out();
    }

    private static List<Path> endingWith(String ending) {
        return files.stream().filter(file -> file.toString().endsWith(ending)).toList();
    }
}
