package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.ops.api.key.Migrations;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.migration.Candidate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The result of a migration for each object, after comparing what the token reports with the source. */
final class MigrationReport {
    private static final String FAILED = "failed";

    /** The part of a response that is about one object. */
    private record Answer(String result, String handle, String note, String check) {
        static final Answer NOT_SENT = new Answer(FAILED, "", "", "");
    }

    private final String source;
    private final boolean isDryRun;
    private final List<Candidate> objects;
    private final IdentityHashMap<Candidate, Answer> answers = new IdentityHashMap<>();

    /** For each ID, the public keys and certificates that have it. */
    private final Map<String, List<Candidate>> publicParts = new HashMap<>();

    MigrationReport(String source, boolean isDryRun, List<Candidate> objects) {
        this.source = source;
        this.isDryRun = isDryRun;
        this.objects = objects;
    }

    void add(List<Candidate> batch, List<Migrations.MigratedObject> results) {
        for (int i = 0; i < batch.size(); i++) {
            Candidate object = batch.get(i);
            Migrations.MigratedObject result = results.get(i);
            Answer answer = new Answer(
                    result.result().replace("refused", FAILED),
                    Objects.toString(result.object(), ""),
                    result.note(),
                    result.check());
            answers.put(object, answer);
            if (!object.id().isEmpty()
                    && !answer.check().isEmpty()
                    && object.objectClass().matches("public-key|certificate")) {
                publicParts.computeIfAbsent(object.id(), _ -> new ArrayList<>()).add(object);
            }
        }
    }

    private Answer answer(Candidate object) {
        return answers.getOrDefault(object, Answer.NOT_SENT);
    }

    JsonNode document() {
        ObjectNode document =
                JsonNodeFactory.instance.objectNode().put("source", source).put("dryRun", isDryRun);
        ObjectNode counts = document.putObject("counts")
                .put(isDryRun ? "importable" : "imported", 0)
                .put("present", 0)
                .put(FAILED, 0);
        ArrayNode rows = document.putArray("objects");
        for (Candidate object : objects) {
            String result = row(object, rows.addObject());
            counts.put(result, counts.path(result).asInt() + 1);
        }
        return document;
    }

    /** Returns the result. */
    private String row(Candidate object, ObjectNode row) {
        Answer answer = answer(object);
        List<String> notes = new ArrayList<>(object.notes());
        if (!answer.note().isEmpty()) {
            notes.addFirst(answer.note());
        }
        String matches = answer.check().isEmpty() ? "" : match(object, answer.check(), notes);
        boolean differs = !object.checkValue().isEmpty() && !answer.check().isEmpty() && matches.isEmpty();
        if (differs) {
            notes.addFirst("the token has computed another check value; destroy the object");
        }
        String result = differs ? FAILED : answer.result();
        row.put("result", result)
                .put("class", object.objectClass())
                .put("keyType", object.keyType())
                .put("label", object.label())
                .put("id", object.id())
                .put("sourceObject", object.reference())
                .put("object", answer.handle())
                .put("matches", matches)
                .put("note", String.join("; ", notes));
        return result;
    }

    /** What confirms that the token has the same key as the source; empty if nothing does. */
    private String match(Candidate object, String check, List<String> notes) {
        if (!object.objectClass().equals("private-key")) {
            return check.equals(object.checkValue()) ? "check-value" : "";
        }
        List<Candidate> related = publicParts.getOrDefault(object.id(), List.of());
        List<Candidate> same =
                related.stream().filter(it -> answer(it).check().equals(check)).toList();
        if (same.isEmpty() && !related.isEmpty()) {
            notes.add("the " + related.getFirst().objectClass().replace('-', ' ')
                    + " with its ID belongs to another key");
        }
        return same.isEmpty() ? "" : same.getFirst().objectClass();
    }

    static boolean isComplete(JsonNode document) {
        return document.path("counts").path(FAILED).asInt() == 0;
    }

    /** @param all whether to list the objects without a note too */
    static String text(JsonNode document, boolean all) {
        TextTable table = new TextTable("RESULT", "CLASS", "TYPE", "LABEL", "ID", "NOTE");
        List<JsonNode> listed = ClusterText.stream(document.path("objects"))
                .filter(row -> all || !row.path("note").asText().isEmpty())
                .toList();
        for (JsonNode row : listed) {
            table.row(
                    row.path("result").asText(),
                    row.path("class").asText(),
                    row.path("keyType").asText(),
                    row.path(row.path("class").asText().isEmpty() ? "sourceObject" : "label")
                            .asText(),
                    row.path("id").asText(),
                    row.path("note").asText());
        }
        JsonNode counts = document.path("counts");
        boolean isDryRun = document.path("dryRun").asBoolean();
        long verified = ClusterText.stream(document.path("objects"))
                .filter(row -> !row.path("matches").asText().isEmpty())
                .count();
        return (listed.isEmpty() ? "" : table + "\n")
                + "Source:              " + PlainText.of(document.path("source").asText()) + "\n"
                + (isDryRun
                        ? "Can be imported:     " + counts.path("importable")
                        : "Imported:            " + counts.path("imported"))
                + "\nAlready present:     " + counts.path("present")
                + "\nCannot be migrated:  " + counts.path(FAILED)
                + "\nKeys verified:       " + verified + " (by public key, certificate or check value)\n"
                + (isDryRun ? "Nothing was changed.\n" : "");
    }
}
