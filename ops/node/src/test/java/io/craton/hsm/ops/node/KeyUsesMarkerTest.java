package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.core.audit.AuditAction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyUsesMarkerTest {
    private static List<AuditAction.Detail> start(Path data, KeyUseAuditMode keyUses) throws IOException {
        KeyUsesMarker marker = new KeyUsesMarker(data);
        marker.update(keyUses);
        return marker.details();
    }

    @Test
    void aStartSaysIfThePreviousRunLeftOutKeyUses(@TempDir Path data) throws IOException {
        assertThat(start(data, KeyUseAuditMode.LEFT_OUT)).isEmpty();
        assertThat(start(data, KeyUseAuditMode.BATCHED))
                .containsExactly(AuditAction.detail("key_uses_before", KeyUseAuditMode.LEFT_OUT));
        assertThat(start(data, KeyUseAuditMode.BATCHED)).isEmpty();
    }
}
