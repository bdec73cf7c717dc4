package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Notices in the default tier when README.md gets commands that {@link ReadmeIT} does not run. */
class ReadmeTest {
    @Test
    void everyBlockHasItsPlaceInTheLongTest() throws IOException {
        Readme readme = Readme.parse(Readme.text());

        assertThat(readme.start()).startsWith("bin/craton up");
        assertThat(readme.tests()).as("another tier could start ReadmeIT again").matches("bin/test *(#.*)?\n");
        assertThat(readme.demonstration()).contains("bin/craton start");
        assertThat(readme.packaging()).startsWith("bin/package");
        assertThat(readme.installation()).contains("craton-hsm setup");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n```\nls\n```\n", "\n- Run:\n  ```sh\n  ls\n  ```\n", "\n    ls\n"})
    void refusesAFurtherBlock(String block) {
        assertThatThrownBy(() -> Readme.parse(Readme.text() + block)).hasMessageContaining("must run every block");
    }
}
