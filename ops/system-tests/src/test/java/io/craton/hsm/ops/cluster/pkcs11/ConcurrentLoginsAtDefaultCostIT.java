package io.craton.hsm.ops.cluster.pkcs11;

import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** 200 processes log in at the same moment to a node with the default number of PIN iterations, which other test clusters reduce. */
@Tag("long")
@Tag("own-cluster")
class ConcurrentLoginsAtDefaultCostIT {
    private static final Logger LOG = LoggerFactory.getLogger(ConcurrentLoginsAtDefaultCostIT.class);

    /** The library allows a login 40 seconds. Hashing the PINs takes two cores up to 20, depending on their speed. */
    @Test
    void allLoginsSucceedWithTheDefaultTimeouts() {
        try (TestCluster cluster = TestCluster.up(1, ConcurrentLoginsAtDefaultCostIT::useDefaultIterations)) {
            Duration slowest = ConcurrentLoginsIT.logInAtOnce(cluster, cluster.clientConfiguration("n1"), 200);

            LOG.info("the slowest login took {}", slowest);
        }
    }

    private static void useDefaultIterations(Path home) throws IOException {
        Files.writeString(
                home.resolve("n1/node.conf"),
                "crypto.pin-iterations = " + PinWrap.DEFAULT_ITERATIONS + "\n",
                StandardOpenOption.APPEND);
    }
}
