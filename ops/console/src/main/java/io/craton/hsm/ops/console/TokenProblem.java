package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The most serious problem of a token, for the dashboard. */
public record TokenProblem(int slot, String token, boolean serious, String words) {
    /** The problems of the API's slots, serious ones first. */
    public static List<TokenProblem> of(JsonNode slots) {
        return slots.valueStream()
                .flatMap(slot -> find(slot).stream())
                .sorted(Comparator.comparing(TokenProblem::serious).reversed())
                .toList();
    }

    private static Optional<TokenProblem> find(JsonNode slot) {
        JsonNode token = slot.path("token");
        int failures = token.at("/userPin/failures").asInt()
                + token.at("/soPin/failures").asInt();
        if (!slot.path("answers").asBoolean()) {
            return problem(slot, true, "unreachable");
        } else if (!token.path("initialized").asBoolean()) {
            return Optional.empty();
        } else if (token.at("/userPin/locked").asBoolean()) {
            return problem(slot, true, "user PIN locked");
        } else if (token.at("/soPin/locked").asBoolean()) {
            return problem(slot, true, "SO PIN locked");
        } else if (token.path("sessions").asInt() >= token.path("maxSessions").asInt()) {
            return problem(slot, true, "session limit reached");
        } else if (!token.at("/userPin/set").asBoolean()) {
            return problem(slot, false, "no user PIN");
        }
        return failures == 0
                ? Optional.empty()
                : problem(slot, false, failures + (failures == 1 ? " wrong PIN" : " wrong PINs"));
    }

    private static Optional<TokenProblem> problem(JsonNode slot, boolean serious, String words) {
        int number = slot.path("slot").asInt();
        return Optional.of(new TokenProblem(number, slot.at("/token/label").asText("Slot " + number), serious, words));
    }
}
