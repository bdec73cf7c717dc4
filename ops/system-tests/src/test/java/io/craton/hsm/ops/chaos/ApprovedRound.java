package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.Endpoint.Reply;
import java.util.List;
import java.util.Optional;

/**
 * The requests that have competed for one approved right. There are more of them than it has uses.
 *
 * @param answers of each request, as {@link Repeater#sendTwice} returns them
 * @param isInTime whether all have ended before the right could expire
 */
record ApprovedRound(int number, List<List<Reply>> answers, boolean isInTime) {
    /** The requests that have received a signature. */
    long signers() {
        return answers.stream()
                .filter(it -> it.stream().anyMatch(Reply::isSuccess))
                .count();
    }

    Optional<String> violation(int uses) {
        if (signers() > uses) {
            return says(signers() + " requests have signed");
        }
        if (!isInTime) {
            return Optional.empty();
        }
        Optional<Reply> refused = answers.stream()
                .flatMap(it -> it.stream().skip(1))
                .filter(it -> !it.isSuccess())
                .findFirst();
        if (refused.isPresent()) {
            return says("the repetition of a success was refused: " + refused.get());
        }
        // A request without an answer may hold a use.
        long unanswered = answers.stream().filter(List::isEmpty).count();
        return signers() + unanswered < uses
                ? says("only " + signers() + " requests have signed, so a use was lost or counted twice")
                : Optional.empty();
    }

    private Optional<String> says(String problem) {
        return Optional.of("round " + number + ": " + problem);
    }
}
