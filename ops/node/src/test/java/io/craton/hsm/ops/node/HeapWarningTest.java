package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeapWarningTest {
    @Test
    void namesTheSettingWhenACollectionLeavesTooMuch() throws Exception {
        CompletableFuture<String> logged = new CompletableFuture<>();
        try (HeapWarning _ = new HeapWarning(1, logged::complete)) {
            System.gc();

            assertThat(logged.get(10, TimeUnit.SECONDS)).contains("-Xmx in CRATON_NODE_JAVA_OPTS");
        }
    }
}
