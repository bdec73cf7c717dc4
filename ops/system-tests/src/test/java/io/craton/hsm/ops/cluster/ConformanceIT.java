package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks in a separate process that the library, backed by a cluster, conforms to PKCS#11 3.2. */
@Tag("cluster")
@Tag("full")
class ConformanceIT {
    private static final Logger LOG = LoggerFactory.getLogger(ConformanceIT.class);
    private static final Duration DEADLINE = Duration.ofSeconds(300);
    private static final Path SCHEMA = Repository.resolve("pkcs11-gateway/src/main/schema");

    @Test
    void everyFunctionAnswersAsTheStandardSpecifies() {
        TestCluster cluster = TestCluster.shared();
        Path program = cluster.compile("conformance");
        int slot = cluster.takeSlot();

        String said = cluster.run(
                Map.of(
                        "CRATON_HSM_CONFIG",
                        cluster.home().resolve("client.conf").toString(),
                        "ALLOW_STATEFUL_SIGNING",
                        "cd '%s' && eval \"$(CRATON_HOME='%s' bin/craton env)\" && bin/craton-admin token stateful-signing on --yes --slot %d"
                                .formatted(Repository.resolve("."), cluster.home(), slot)),
                DEADLINE,
                program.toString(),
                cluster.module().toString(),
                SCHEMA.toString(),
                String.valueOf(slot));

        LOG.info("{}", said);
        assertThat(said).contains(" 0 failures");
    }
}
