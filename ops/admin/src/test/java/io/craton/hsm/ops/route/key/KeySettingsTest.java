package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.ops.route.KeyFixture;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A request with several settings is carried out as a whole, or not at all. */
class KeySettingsTest {
    private static final Map<String, String> MONTHLY = Map.of("every", "30d");

    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void generatesAKeyWithItsLimitsAndScheduleOrNoKey() {
        assertThat(refusal(keys.call(
                        AdminOperation.KEY_GENERATE,
                        "",
                        Map.of("type", "ec", "label", "www", "limits", "decrypt=1,sign=9"))))
                .contains("cannot decrypt");
        assertThat(keys.list(Map.of()).path("keys")).isEmpty();

        done(keys.call(
                AdminOperation.KEY_GENERATE,
                "",
                Map.of("type", "ec", "label", "www", "limits", "sign=9,sign=5/day", "rotation", MONTHLY)));

        assertThat(limits()).containsExactly("9", "5");
        assertThat(interval()).isEqualTo("30d");
    }

    @Test
    void changesAllSettingsOrNone() {
        keys.generate("ec", "www");
        done(keys.call(AdminOperation.KEY_SET, "www", Map.of("limits", "sign=9,sign=5/day", "rotation", MONTHLY)));
        done(keys.call(
                AdminOperation.KEY_SET,
                "www",
                Map.of("tags", Map.of("set", "a=b"), "limits", "sign=7", "noRotation", true)));
        assertThat(limits()).containsExactly("7");
        assertThat(interval()).isEmpty();

        // Only the token knows that the tags together are too many.
        String many = IntStream.range(0, KeyTags.MAX_TAGS)
                .mapToObj(i -> "t" + i + "=x")
                .collect(Collectors.joining(","));
        refusal(keys.call(
                AdminOperation.KEY_SET, "www", Map.of("tags", Map.of("set", many), "limits", "", "rotation", MONTHLY)));

        assertThat(limits()).containsExactly("7");
        assertThat(interval()).isEmpty();
    }

    private List<String> limits() {
        return done(keys.call(AdminOperation.KEY_LIMIT_SHOW, "www", Map.of())).findValuesAsText("max");
    }

    private String interval() {
        return done(keys.call(AdminOperation.KEY_VERSIONS, "www", Map.of()))
                .at("/schedule/every")
                .asText();
    }
}
