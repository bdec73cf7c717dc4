package io.craton.hsm.keys;

import static io.craton.hsm.keys.UnattendedToken.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.KeyTags;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FakeCluster.Shared.class)
class ApplicationTagsTest {
    @Test
    void keepsAnyTextAndTheReservedTags(FakeCluster cluster) {
        Map<String, String> tags = Map.of("Cost Center_1", " a, b=%2C 5% ", "team", "", "größe", "two\nlines");
        String text = ApplicationTags.changed("old=1,kms:deletion-allowed=true", tags, Map.of("description", "a, b"));
        try (UnattendedToken token = new UnattendedToken(cluster)) {
            Key key = token.at("n1")
                    .generate("k", KeySpec.named("aes-256"), KeyProperties.DEFAULT.with(KeyProperty.TAGS, text));

            assertThat(ApplicationTags.of(key.current())).isEqualTo(tags);
            assertThat(ApplicationTags.note(key.current(), "description")).contains("a, b");
        }
        assertThat(ApplicationTags.changed(text, Map.of(), Map.of("description", "")))
                .isEqualTo("kms:deletion-allowed=true");
    }

    @Test
    void cannotSetAReservedTag() {
        assertRefused(
                () -> ApplicationTags.changed("", Map.of("kms:backup-allowed", "true"), Map.of()),
                ProblemKind.MALFORMED_REQUEST,
                "kms:");
        assertThat(KeyTags.parse(ApplicationTags.changed("", Map.of(" kms:a", "1,kms:b=2"), Map.of())))
                .containsOnlyKeys("kms:tag:_20kms:a");
    }
}
