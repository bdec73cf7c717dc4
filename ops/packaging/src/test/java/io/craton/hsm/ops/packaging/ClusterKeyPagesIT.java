package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.cluster.DocumentedPage.approving;
import static io.craton.hsm.ops.cluster.DocumentedPage.commands;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The pages that change the cluster in a way that others would notice. */
@Tag("full")
@Tag("own-cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterKeyPagesIT extends PackagedPages {
    @Test
    @Order(1)
    void theClusterKeyIsProtectedAndUnsealed() throws IOException {
        run("craton-hsm demo operator-certificate --group security-officers --group approvers second-officer");
        String approver = approving(Path.of("/root/demo/operators/second-officer"));

        assertThat(run(approver + commands(page("cluster-key-protection"))))
                .contains("Unsealed: n1", "Protection: file");
    }

    @Test
    @Order(2)
    void aCeremonyIsHeld() throws IOException {
        assertThat(run(commands("docs/advanced/key-ceremonies.md"))).contains("carol has confirmed share 3");
    }
}
