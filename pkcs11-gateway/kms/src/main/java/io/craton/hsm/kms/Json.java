package io.craton.hsm.kms;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.BufferRecycler;
import com.fasterxml.jackson.core.util.RecyclerPool;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.file.TextInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads and writes the JSON of adapters, as trees or records. Numbers keep all their digits. Thread-safe. */
public final class Json {
    public static final int MAX_DEPTH = 32;

    /** Names, values and brackets. The tree of a text with many small values is far larger than the text. */
    public static final int MAX_TOKENS = 50_000;

    /** The backup of an RSA key of 4,096 bits has numbers of 1,234 digits. */
    private static final int MAX_DIGITS = 1_250;

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    // Pooled buffers and the table of names would keep secrets after the request.
                    .recyclerPool(new NewBuffers())
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxTokenCount(MAX_TOKENS)
                            .maxNumberLength(MAX_DIGITS)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .build();
    private static final ObjectReader READER = MAPPER.readerFor(JsonNode.class);
    private static final byte[] EMPTY_OBJECT = {'{', '}'};

    /** Jackson's own sizes are meant for a pool. Without one, they would be most of what a request allocates. */
    private static final class NewBuffers extends RecyclerPool.NonRecyclingPoolBase<BufferRecycler> {
        private static final long serialVersionUID = 1L;

        /** The generator copies up to 512 bytes at once. */
        private static final int LENGTH = 1024;

        @Override
        public BufferRecycler acquirePooled() {
            return new BufferRecycler() {
                @Override
                protected int byteBufferLength(int kind) {
                    return LENGTH;
                }

                @Override
                protected int charBufferLength(int kind) {
                    return Math.min(LENGTH, super.charBufferLength(kind));
                }
            };
        }
    }

    private Json() {}

    /** Empty unless the text is one JSON value within the limits. The parser's message would quote the text. */
    public static Optional<JsonNode> read(byte[] text) {
        try {
            return Optional.of(READER.readTree(decoded(text)));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    public static Optional<ObjectNode> readObject(byte[] text) {
        return read(text).filter(JsonNode::isObject).map(ObjectNode.class::cast);
    }

    /**
     * Reads a request. An empty body is an empty object, missing fields are null, and byte arrays are in Base64.
     *
     * @throws Refusal naming the field that is unknown or invalid, but never a value; or as the record's constructor
     */
    public static <R> R read(byte[] body, Class<R> type) {
        return read(body, MAPPER.readerFor(type));
    }

    /** As {@link #read(byte[], Class)}, but ignores the fields that the record does not have. */
    public static <R> R readKnown(byte[] body, Class<R> type) {
        return read(body, MAPPER.readerFor(type).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));
    }

    private static <R> R read(byte[] body, ObjectReader reader) {
        try {
            R request = reader.readValue(decoded(body.length == 0 ? EMPTY_OBJECT : body));
            if (request != null) {
                return request;
            }
        } catch (JsonMappingException e) {
            if (e.getCause() instanceof Refusal refusal) {
                throw refusal;
            }
            String field = e.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("."));
            if (!field.isEmpty()) {
                throw Refusal.malformed("The field " + Printable.shortened(field)
                        + (e instanceof UnrecognizedPropertyException
                                ? " is not supported."
                                : e instanceof InvalidNullException ? " needs a value." : " has an invalid value."));
            }
        } catch (IOException | NumberFormatException _) {
            // Refused below.
        }
        throw Refusal.malformed("The body must be one JSON object without repeated fields, in UTF-8.");
    }

    /** Without its table of names, Jackson would replace invalid bytes. */
    private static Reader decoded(byte[] text) {
        return TextInput.reader(new ByteArrayInputStream(text));
    }

    /** Omits the fields of a record that are null. */
    public static byte[] write(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
