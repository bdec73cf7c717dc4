package io.craton.hsm.ops.audit;

import static io.craton.hsm.core.audit.Act.detail;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.ops.audit.query.CopiedLogs;
import io.craton.hsm.ops.audit.query.KeyQuery;
import io.craton.hsm.ops.audit.query.UseCount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a key usage report against the signed tree. */
class VerifiedUsageTest {
    private AuditCluster cluster;
    private Instant start;

    @BeforeEach
    void signOnEveryNode(@TempDir Path home) throws Exception {
        cluster = new AuditCluster(home);
        start = cluster.now();
        List.of("n1", "n2", "n3").forEach(this::sign);
        cluster.run(8);
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    private void sign(String node) {
        Act act = Act.of("Sign", detail("slot", 0), detail("key", "14"), detail("key_label", "release"));
        AuditEntry entry =
                new AuditEntry(cluster.now(), new Actor.Person("local:olga", ""), act, AuditEntry.SUCCESS, "");
        assertThat(cluster.node(node).log().write(entry)).isTrue();
    }

    private CopiedLogs.Checked check() throws IOException {
        CopiedLogs logs = new CopiedLogs();
        logs.add("n1", cluster.directory("n1"), true);
        logs.add("n2", cluster.directory("n2"), true);
        logs.addMissing("n3");
        KeyQuery query =
                new KeyQuery("release", null, null, null, start, cluster.now().plusSeconds(1));
        return logs.check(query, cluster.keys(), cluster.now(), _ -> {});
    }

    @Test
    void verifiesTheLogsThatWereCopiedAndNamesTheOthers() throws IOException {
        CopiedLogs.Checked checked = check();
        assertThat(checked.findings()).isEmpty();
        assertThat(checked.unsigned()).isEmpty();
        assertThat(checked.signers()).isGreaterThan(1);
        assertThat(checked.report().uses()).extracting(UseCount::succeeded).containsExactly(2L);
        assertThat(checked.report().nodes().getLast().answered()).isFalse();
    }

    @Test
    void detectsAUseThatWasMovedToAnotherKey() throws IOException {
        Path segment = SegmentFiles.log(cluster.directory("n2")).getFirst();
        Files.writeString(segment, Files.readString(segment).replace("release", "harmless"));
        assertThat(check().findings()).isNotEmpty().allMatch(finding -> finding.contains("n2"));
    }

    @Test
    void doesNotTrustAUseUntilTheNodesHaveSignedIt() throws Exception {
        sign("n1");
        assertThat(check().unsigned()).singleElement().asString().contains("records of n1 after");
        cluster.run(8);
        assertThat(check().unsigned()).isEmpty();
    }

    @Test
    void detectsLogsAndATreeThatEndLongBeforeThePeriodDoes() throws IOException {
        cluster.pass(Duration.ofHours(1));
        assertThat(check().unsigned()).hasSize(2).allMatch(it -> it.contains("only until"));
    }
}
