package io.craton.hsm.ops.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What must follow a change of the version in pom.xml. */
class VersionTest {
    @Test
    void theLibraryAndTheTokensReportTheVersionOfTheProject() throws IOException {
        Matcher version =
                Pattern.compile("<version>(\\d+)\\.(\\d+)").matcher(Files.readString(Repository.resolve("pom.xml")));
        assertThat(version.find()).isTrue();
        Path gateway = Repository.resolve("pkcs11-gateway");

        assertThat(gateway.resolve("client/src/main/native/cryptoki/general.c"))
                .content()
                .contains(".libraryVersion = {" + version.group(1) + ", " + version.group(2) + "}");
        assertThat(gateway.resolve("server/src/main/java/io/craton/hsm/gateway/request/SlotRequests.java"))
                .content()
                .contains("VERSION_MAJOR = " + version.group(1) + ";", "VERSION_MINOR = " + version.group(2) + ";");
    }

    @Test
    void launchersIgnoreTheJarsOfEarlierBuilds(@TempDir Path tree) throws IOException {
        Path target = tree.resolve("ops/cli/target");
        Files.createDirectories(target.resolve("lib"));
        for (String jar : List.of("ops-cli-1.jar", "ops-cli-2.jar", "lib/picocli-4.jar", "lib/picocli-5.jar")) {
            Files.createFile(target.resolve(jar));
        }
        Files.writeString(target.resolve("classpath"), "lib/cluster-core-domain-2.jar:lib/picocli-5.jar");
        String layout = Repository.resolve("bin/lib/layout.sh").toString();

        Process shell = new ProcessBuilder("bash", "-c", "repo=$1; . \"$0\"; class_path cli", layout, tree.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(shell.getInputStream())
                .hasContent("@/ops-cli-2.jar:@/lib/picocli-5.jar:@/lib/cluster-core-domain-2.jar:@/lib/picocli-5.jar\n"
                        .replace("@", target.toString()));
    }
}
