package io.craton.hsm.ops.cli;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the code that exists to make craton-admin start quickly. */
class StartUpTest {
    @Test
    void theTrainingNeedsNoCluster(@TempDir Path directory) {
        assertThatNoException().isThrownBy(() -> AdminTraining.train(directory));
    }
}
