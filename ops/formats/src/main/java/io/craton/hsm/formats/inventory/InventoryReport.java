package io.craton.hsm.formats.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The pages of the key inventory, merged into one document. Not thread-safe. */
public final class InventoryReport {
    private final ObjectNode document;

    /** @param first the first response of {@code key.inventory} */
    public InventoryReport(JsonNode first) {
        this.document = first.deepCopy();
    }

    /** The cursor of the page that is still to be added. */
    public Optional<String> next() {
        return Optional.ofNullable(document.path("next").textValue());
    }

    public void add(JsonNode page) {
        for (String list : List.of("keys", "unavailableSlots")) {
            page.path(list).forEach(document.withArray(list)::add);
        }
        document.remove("next");
        if (page.has("next")) {
            document.set("next", page.get("next"));
        }
    }

    public JsonNode document() {
        return document;
    }

    public List<JsonNode> keys() {
        return elements(document.path("keys")).toList();
    }

    public List<JsonNode> rules() {
        return elements(document.path("rules")).toList();
    }

    /** The number of keys that do not meet a rule. */
    public long count(JsonNode rule) {
        return elements(document.path("keys"))
                .filter(key -> has(key, rule.path("rule").asText()))
                .count();
    }

    public static boolean has(JsonNode key, String rule) {
        return elements(key.path("findings")).anyMatch(it -> it.asText().equals(rule));
    }

    /** Whether any key does not meet a rule of this severity. */
    public boolean hasFinding(String severity) {
        return rules().stream().anyMatch(rule -> rule.path("severity").asText().equals(severity) && count(rule) > 0);
    }

    /** Sentences about the keys that could not be listed or checked; none if the inventory is complete. */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        elements(document.path("keys"))
                .filter(key -> key.path("kind").asText().equals("locked"))
                .collect(Collectors.groupingBy(
                        key -> "\"" + key.path("token").asText() + "\" (slot " + key.path("slot") + ")",
                        LinkedHashMap::new,
                        Collectors.counting()))
                .forEach((token, count) -> gaps.add("No application is logged in to token " + token + ", so "
                        + (count == 1 ? "1 private or secret key was" : count + " private or secret keys were")
                        + " not checked."));
        document.path("unavailableSlots")
                .forEach(slot -> gaps.add("Slot " + slot + " did not answer, so its keys are missing."));
        next().ifPresent(_ -> gaps.add("Only the first " + document.path("keys").size() + " keys were read."));
        return gaps;
    }

    static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }
}
