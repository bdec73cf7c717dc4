package io.craton.hsm.ops.console;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.token.SlotView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The most serious problem of a token, for the dashboard. */
public record TokenProblem(int slot, String token, boolean serious, String words) {
    /** The problems of the API's slots, serious ones first. */
    public static List<TokenProblem> of(List<SlotView> slots) {
        return slots.stream()
                .flatMap(slot -> find(new TokenRow(slot)).stream())
                .sorted(Comparator.comparing(TokenProblem::serious).reversed())
                .toList();
    }

    private static Optional<TokenProblem> find(TokenRow row) {
        if (!row.exists()) {
            return row.isEmpty() ? Optional.empty() : problem(row, true, "unreachable");
        }
        SlotView.Token token = row.token();
        if (token.userPin().locked()) {
            return problem(row, true, "user PIN locked");
        } else if (token.soPin().locked()) {
            return problem(row, true, "SO PIN locked");
        } else if (token.sessions() >= token.maxSessions()) {
            return problem(row, true, "session limit reached");
        } else if (!token.userPin().set()) {
            return problem(row, false, "no user PIN");
        }
        int failures = token.userPin().failures() + token.soPin().failures();
        return failures == 0 ? Optional.empty() : problem(row, false, Wording.count(failures, "wrong PIN"));
    }

    private static Optional<TokenProblem> problem(TokenRow row, boolean serious, String words) {
        return Optional.of(new TokenProblem(row.view().slot(), row.name(), serious, words));
    }
}
