package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.formats.log.AuditLogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeKeyFileTest {
    @TempDir
    Path directory;

    private Path file;
    private NoteKey first;

    @BeforeEach
    void makeAKey() throws IOException, AuditLogException {
        file = directory.resolve("audit.key");
        first = NodeKeyFile.open(file, "craton-hsm/prod", "n1").key();
    }

    @Test
    void keepsTheKeyOfANode() throws IOException, AuditLogException {
        assertThat(NodeKeyFile.open(file, "craton-hsm/prod", "n1").key()).isEqualTo(first);
    }

    @Test
    void createsAnotherKeyForAClusterOfAnotherName() throws IOException, AuditLogException {
        NoteKey second = NodeKeyFile.open(file, "craton-hsm/survivors", "n1").key();
        assertThat(second.name()).isEqualTo("craton-hsm/survivors/n1");
        assertThat(second.text().split("\\+", 3)[2]).isNotEqualTo(first.text().split("\\+", 3)[2]);
        assertThat(NodeKeyFile.open(file, "craton-hsm/survivors", "n1").key()).isEqualTo(second);
    }

    @Test
    void refusesAnotherNodesKeyAndReplacesADamagedOne() throws IOException, AuditLogException {
        assertThatThrownBy(() -> NodeKeyFile.open(file, "craton-hsm/prod", "n2"))
                .isInstanceOf(AuditLogException.class)
                .hasMessage(file + " does not contain the audit key of n2");
        Files.writeString(file, "");
        assertThat(NodeKeyFile.open(file, "craton-hsm/prod", "n1").key()).isNotEqualTo(first);
        assertThat(file.resolveSibling("audit.key.damaged")).exists();
    }
}
