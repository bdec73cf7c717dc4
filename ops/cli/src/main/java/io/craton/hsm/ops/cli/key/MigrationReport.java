package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.craton.hsm.ops.api.key.Migrations;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.migration.Candidate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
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

    /** @param counts by result */
    record Document(String source, boolean dryRun, Map<String, Integer> counts, List<Row> objects) {
        boolean isComplete() {
            return count(FAILED) == 0;
        }

        int count(String result) {
            return counts.getOrDefault(result, 0);
        }
    }

    record Row(
            String result,
            @JsonProperty("class") String objectClass,
            String keyType,
            String label,
            String id,
            String sourceObject,
            String object,
            String matches,
            String note) {}

    Document document() {
        List<Row> rows = objects.stream().map(this::row).toList();
        Map<String, Integer> counts = new LinkedHashMap<>();
        List.of(isDryRun ? "importable" : "imported", "present", FAILED).forEach(it -> counts.put(it, 0));
        rows.forEach(it -> counts.merge(it.result(), 1, Integer::sum));
        return new Document(source, isDryRun, counts, rows);
    }

    private Row row(Candidate object) {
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
        return new Row(
                differs ? FAILED : answer.result(),
                object.objectClass(),
                object.keyType(),
                object.label(),
                object.id(),
                object.reference(),
                answer.handle(),
                matches,
                String.join("; ", notes));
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

    /** @param all whether to list the objects without a note too */
    static String text(Document document, boolean all) {
        TextTable table = new TextTable("RESULT", "CLASS", "TYPE", "LABEL", "ID", "NOTE");
        List<Row> listed = document.objects().stream()
                .filter(row -> all || !row.note().isEmpty())
                .toList();
        for (Row row : listed) {
            String label = row.objectClass().isEmpty() ? row.sourceObject() : row.label();
            table.row(row.result(), row.objectClass(), row.keyType(), label, row.id(), row.note());
        }
        long verified = document.objects().stream()
                .filter(row -> !row.matches().isEmpty())
                .count();
        return (listed.isEmpty() ? "" : table + "\n") + "Source:              " + PlainText.of(document.source()) + "\n"
                + (document.dryRun()
                        ? "Can be imported:     " + document.count("importable")
                        : "Imported:            " + document.count("imported"))
                + "\nAlready present:     " + document.count("present") + "\nCannot be migrated:  "
                + document.count(FAILED)
                + "\nKeys verified:       " + verified + " (by public key, certificate or check value)\n"
                + (document.dryRun() ? "Nothing was changed.\n" : "");
    }
}
