package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RepeatedChangeTest {
    private static Optional<String> check(List<String> results, String... made) {
        return new RepeatedChange("rotation", results, List.of(), List.of(made)).violation();
    }

    @Test
    void acceptsRepetitionsThatHaveTheFirstResult() {
        assertThat(check(List.of("2", "2"), "2")).isEmpty();
    }

    @Test
    void acceptsAnUnansweredRequestWhetherOrNotItWasCarriedOut() {
        assertThat(check(List.of())).isEmpty();
        assertThat(check(List.of(), "2")).isEmpty();
    }

    @Test
    void rejectsAChangeThatWasMadeTwiceWhateverTheAnswers() {
        assertThat(check(List.of("3", "3"), "2", "3")).contains("rotation was made 2 times: [2, 3]");
        assertThat(check(List.of(), "2", "3")).isPresent();
    }

    @Test
    void rejectsARepetitionThatAnswersAnotherVersion() {
        assertThat(check(List.of("2", "1"), "2")).contains("rotation had different results: [2, 1]");
    }

    @Test
    void rejectsAResultThatDoesNotExist() {
        assertThat(check(List.of("2"))).contains("rotation had the result 2, but left []");
        assertThat(check(List.of("1", "1"), "2")).isPresent();
    }

    @Test
    void rejectsARepetitionThatIsRefusedBecauseOfItsOwnFirstAttempt() {
        assertThat(new RepeatedChange("creation", List.of(), List.of("409"), List.of("key")).violation())
                .contains("creation was refused: [409]");
    }
}
