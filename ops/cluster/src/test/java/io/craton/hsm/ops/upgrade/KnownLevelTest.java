package io.craton.hsm.ops.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.core.feature.ClusterLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node stores the cluster level. */
class KnownLevelTest {
    @TempDir
    private Path data;

    @Test
    void remembersTheHighestLevelItWasTold() throws IOException {
        KnownLevel known = KnownLevel.open(data);
        assertThat(known.get()).isEqualTo(ClusterLevel.NONE);
        known.learn(new ClusterLevel(BuildLevel.get()));
        known.learn(new ClusterLevel(1));
        assertThat(known.get().level()).isEqualTo(BuildLevel.get());
        assertThat(KnownLevel.open(data).get().level()).isEqualTo(BuildLevel.get());
    }

    @Test
    void doesNotOpenDataOfALevelThatTheBuildLacks() throws IOException {
        KnownLevel known = KnownLevel.open(data);
        known.learn(new ClusterLevel(BuildLevel.get() + 1));
        assertThat(known.isUnsupported()).isTrue();
        assertThatThrownBy(() -> KnownLevel.open(data))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is at level " + (BuildLevel.get() + 1))
                .hasMessageContaining("upgrade this node");
    }

    @Test
    void setsADamagedFileAsideAndLearnsTheLevelAgain() throws IOException {
        KnownLevel.open(data).learn(new ClusterLevel(1));
        Path file = data.resolve("cluster-level");
        Files.writeString(file, Files.readString(file).replaceFirst("1", "9"));

        assertThat(KnownLevel.open(data).get()).isEqualTo(ClusterLevel.NONE);
        assertThat(data.resolve("cluster-level.damaged")).exists();
    }
}
