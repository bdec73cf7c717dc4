package io.craton.hsm.ops.cert.vectors;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * A file of ACVP vector sets or responses: either a single set or a header followed by sets, optionally compressed with
 * gzip. The file is read twice, because a group's fields can follow its tests. Only the group fields and one test are
 * held in memory, with at most 20 million characters per field.
 */
public final class VectorFile {
    /** The kind of content in a file. */
    public sealed interface Contents {
        record Vectors(VectorFile file) implements Contents {}

        /** The server has not generated the set yet. */
        record NotReady(long retrySeconds) implements Contents {}

        record Expired() implements Contents {}
    }

    /** A set's own fields, and those of each group without its tests. */
    record VectorSet(ObjectNode fields, List<ObjectNode> groups) {}

    /** Receives the content in file order. */
    interface Reader {
        void beginSet(ObjectNode set) throws IOException;

        void beginGroup(ObjectNode group) throws IOException;

        void test(JsonNode test) throws IOException;

        void endGroup() throws IOException;

        void endSet() throws IOException;
    }

    /** Reads one list entry. The parser is at its first token. */
    private interface Entry {
        void read(JsonParser parser) throws IOException;
    }

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String GROUPS = "testGroups";
    private static final String TESTS = "tests";
    private static final int GZIP_MAGIC = 0x1f;

    private final Path path;
    private final List<VectorSet> sets = new ArrayList<>();
    private boolean isList;
    private Optional<ObjectNode> header = Optional.empty();

    private VectorFile(Path path) {
        this.path = path;
    }

    /** @throws VectorException if the content is not recognized */
    public static Contents open(Path path) throws IOException {
        VectorFile file = new VectorFile(path);
        List<ObjectNode> others = new ArrayList<>();
        file.parse(parser -> file.index(parser, others));
        for (ObjectNode other : others) {
            if (other.has("retry")) {
                return new Contents.NotReady(other.get("retry").asLong());
            }
            if (other.path("status").asText().equals("expired")) {
                return new Contents.Expired();
            }
        }
        if (file.sets.isEmpty() || others.size() > 1) {
            throw new VectorException(path + " contains no vector sets");
        }
        file.header = others.stream().findFirst();
        return new Contents.Vectors(file);
    }

    /** The first pass: collects the fields of sets and groups. */
    private void index(JsonParser parser, List<ObjectNode> others) throws IOException {
        List<ObjectNode> groups = new ArrayList<>();
        boolean[] isSet = {false};
        ObjectNode fields = fields(parser, GROUPS, list -> {
            isSet[0] = true;
            each(list, group -> groups.add(fields(group, TESTS, JsonParser::skipChildren)));
        });
        if (isSet[0]) {
            sets.add(new VectorSet(fields, groups));
        } else if (sets.isEmpty()) {
            others.add(fields);
        } else {
            throw new VectorException("a set without " + GROUPS);
        }
    }

    /** The second pass: streams every set to {@code reader}. */
    void read(Reader reader) throws IOException {
        Iterator<VectorSet> next = sets.iterator();
        boolean[] isHeader = {header.isPresent()};
        parse(parser -> {
            if (isHeader[0]) {
                isHeader[0] = false;
                parser.skipChildren();
                return;
            }
            VectorSet set = next.next();
            Iterator<ObjectNode> groups = set.groups.iterator();
            reader.beginSet(set.fields);
            fields(parser, GROUPS, list -> each(list, group -> group(group, groups.next(), reader)));
            reader.endSet();
        });
    }

    private static void group(JsonParser parser, ObjectNode group, Reader reader) throws IOException {
        reader.beginGroup(group);
        fields(parser, TESTS, list -> each(list, test -> reader.test(JSON.readTree(test))));
        reader.endGroup();
    }

    private void parse(Entry set) throws IOException {
        try (InputStream in = content(path);
                JsonParser parser = JSON.createParser(in)) {
            JsonToken first = parser.nextToken();
            isList = first == JsonToken.START_ARRAY;
            if (isList) {
                each(parser, set);
            } else {
                set.read(parser);
            }
            if (parser.nextToken() != null) {
                throw new VectorException(path + " has data after the end of the JSON document");
            }
        } catch (JsonProcessingException e) {
            // The parser's message quotes the file, which may be a secret that was named by mistake.
            throw new VectorException(path + " is not valid JSON"
                    + (e.getLocation() == null
                            ? ""
                            : " in line " + e.getLocation().getLineNr()));
        }
    }

    private static InputStream content(Path path) throws IOException {
        BufferedInputStream in = new BufferedInputStream(Files.newInputStream(path));
        in.mark(1);
        boolean isCompressed = in.read() == GZIP_MAGIC;
        in.reset();
        return isCompressed ? new GZIPInputStream(in) : in;
    }

    private static void each(JsonParser parser, Entry entry) throws IOException {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            entry.read(parser);
        }
    }

    /** Returns an object's fields, except the list {@code name}, which is passed to {@code list}. */
    private static ObjectNode fields(JsonParser parser, String name, Entry list) throws IOException {
        if (!parser.isExpectedStartObjectToken()) {
            throw new VectorException("expected an object with the field " + name);
        }
        ObjectNode fields = JSON.createObjectNode();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String field = parser.currentName();
            JsonToken value = parser.nextToken();
            if (!field.equals(name)) {
                fields.set(field, JSON.readTree(parser));
            } else if (value == JsonToken.START_ARRAY) {
                list.read(parser);
            } else if (value != JsonToken.VALUE_NULL) {
                // Trimmed files use null for an empty list.
                throw new VectorException("field " + name + " is not a list");
            }
        }
        return fields;
    }

    /** The header that precedes the sets, if any. */
    Optional<ObjectNode> header() {
        return header;
    }

    boolean isList() {
        return isList;
    }

    int groups() {
        return sets.stream().mapToInt(set -> set.groups.size()).sum();
    }
}
