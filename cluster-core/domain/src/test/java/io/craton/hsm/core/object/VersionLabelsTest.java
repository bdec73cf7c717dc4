package io.craton.hsm.core.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.KeyCondition;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionLabelsTest {
    /** Version 0 stands for a key that was never rotated. */
    @ParameterizedTest
    @CsvSource({
        "web, web.v1, 1, true",
        "web, web.v12, 12, true",
        "web, web, 2, true",
        "we*, web.v1, 1, true",
        "web, web.v1, 0, false",
        "web, web.v12, 2, false",
        "web, web.v2, 12, false",
        "web.*, web.v1, 1, false",
        "web.v1, web.v1, 1, false",
        "web.v1, web.v1, 0, true"
    })
    void grantsEveryVersionByTheNameOfItsKeyAndByNothingElse(
            String granted, String label, int version, boolean matches) {
        Attributes.Builder key =
                Attributes.builder().put(AttributeType.LABEL, Octets.wrap(label.getBytes(StandardCharsets.UTF_8)));
        if (version > 0) {
            key.put(AttributeType.VENDOR_KEY_VERSION, version);
        }

        assertThat(KeyCondition.parse("label", granted).matches(key.build())).isEqualTo(matches);
    }
}
