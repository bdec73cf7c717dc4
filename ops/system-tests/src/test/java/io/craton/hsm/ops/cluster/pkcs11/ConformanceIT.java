package io.craton.hsm.ops.cluster.pkcs11;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.NativeProgram;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks in a separate process that the library, backed by a cluster, conforms to PKCS#11 3.2. */
@Tag("cluster")
@Tag("full")
class ConformanceIT {
    private static final Logger LOG = LoggerFactory.getLogger(ConformanceIT.class);
    private static final Path SCHEMA = Repository.resolve("pkcs11-gateway/src/main/schema");

    private final TestCluster cluster = TestCluster.shared();

    @TempDir
    Path directory;

    @Test
    void everyFunctionAnswersAsTheStandardSpecifies() {
        assertConforms(cluster.compile("conformance"), cluster.module());
    }

    @Test
    void alsoWithTheTypesOfWindowsUnderTheSanitizers() {
        Path built = requireNonNull(cluster.module().getParent());
        Path sources = Repository.resolve("pkcs11-gateway/client/src/main/native");
        String library = "libcraton_hsm_narrow.so";
        Shell.run("flock", built.toString(), "make", "-s", "-C", sources.toString(), library);

        assertConforms(
                NativeProgram.compile("conformance", directory, "-DCK_WINDOWS_TYPES", "-fsanitize=address"),
                built.resolve("test").resolve(library));
    }

    private void assertConforms(Path program, Path module) {
        ProcessBuilder builder = new ProcessBuilder(program.toString(), module.toString());
        builder.environment()
                .put("CRATON_HSM_CONFIG", cluster.home().resolve("client.conf").toString());
        assertConforms(builder, cluster, cluster.takeSlot(), directory);
    }

    /** {@code builder} has the program and the module. */
    static void assertConforms(ProcessBuilder builder, TestCluster cluster, int slot, Path directory) {
        builder.command().add(SCHEMA.toString());
        builder.command().add(String.valueOf(slot));
        try (RunningProgram program = RunningProgram.start(builder, directory)) {
            program.awaitLine("allow stateful signing", 1);
            AdminProgram.demo(cluster, directory).done("token stateful-signing on --yes --slot " + slot);
            String said = program.finish(0);
            LOG.info("{}", said);
            assertThat(said).contains(" 0 failures");
        }
    }
}
