package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.audit.RetentionPolicy;
import io.craton.hsm.audit.RetentionPolicy.WhenFull;
import io.craton.hsm.ops.config.NodeConfiguration.Audit;
import io.craton.hsm.ops.config.NodeConfiguration.HttpReceiver;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings for audit destinations and retention. */
class AuditSectionTest {
    @TempDir
    private Path directory;

    private NodeFiles files;

    @BeforeEach
    void prepareFiles() {
        files = new NodeFiles(directory);
    }

    @Test
    void forwardsNothingAndBoundsTheLogByDefault() throws Exception {
        assertThat(files.load().audit())
                .isEqualTo(new Audit(
                        KeyUseAuditMode.BATCHED,
                        true,
                        new RetentionPolicy(RetentionPolicy.AUTOMATIC, WhenFull.ALERT_AND_DELETE, false),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({"durability, batched, BATCHED", "durability, before-reply, BEFORE_REPLY", "key-uses, false, LEFT_OUT"})
    void readsTheSettingsForKeyUseRecords(String key, String value, KeyUseAuditMode expected) throws Exception {
        assertThat(files.with("audit." + key, value).load().audit().keyUses()).isEqualTo(expected);
    }

    @Test
    void keepsTheDurabilityWhenKeyUsesAreLeftOut() throws Exception {
        NodeFiles both = files.with("audit.durability", "before-reply").with("audit.key-uses", "false");

        assertThat(both.load().audit().keyUses()).isEqualTo(KeyUseAuditMode.LEFT_OUT_CHANGES_BEFORE_REPLY);
    }

    @Test
    void readsThoseWhoTakeItOverHttp() throws Exception {
        Audit audit = files.with("audit.keep-unconfirmed", "true")
                .with("audit.open-telemetry.url", "\"https://collector.example:4318/v1/logs\"")
                .with("audit.open-telemetry.authorities", "ca.pem")
                .with("audit.witness.url", "\"http://127.0.0.1:8080/\"")
                .with("audit.checkpoint-file", "checkpoints")
                .load()
                .audit();
        assertThat(audit.retention().keepsUnconfirmed()).isTrue();
        assertThat(audit.openTelemetry())
                .contains(new HttpReceiver(
                        URI.create("https://collector.example:4318/v1/logs"),
                        Optional.of(directory.resolve("ca.pem"))));
        assertThat(audit.witness()).contains(new HttpReceiver(URI.create("http://127.0.0.1:8080/"), Optional.empty()));
        assertThat(audit.checkpointFile()).contains(directory.resolve("checkpoints"));
    }

    @Test
    void refusesAnAddressOpenToEavesdropping() {
        files.with("audit.witness.url", "\"http://witness.example/\"");
        assertThatThrownBy(files::load).hasMessageContaining("audit.witness.url: expected an https URL");
    }

    @Test
    void keepsEverythingOnlyWithoutASizeLimit() throws Exception {
        assertThat(files.with("audit.when-full", "stop")
                        .load()
                        .audit()
                        .retention()
                        .whenFull())
                .isEqualTo(WhenFull.STOP);

        files.with("audit.keep-megabytes", "1024");
        assertThatThrownBy(files::load).hasMessageContaining("cannot be combined with when-full = stop");
    }
}
