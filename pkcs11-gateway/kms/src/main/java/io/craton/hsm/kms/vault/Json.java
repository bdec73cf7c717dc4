package io.craton.hsm.kms.vault;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.BufferRecycler;
import com.fasterxml.jackson.core.util.RecyclerPool;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Reads and writes the JSON of the Vault API. Numbers keep all their digits. */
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
            .build();
    private static final ObjectReader READER = MAPPER.readerFor(JsonNode.class);
    private static final ObjectWriter WRITER = MAPPER.writerFor(JsonNode.class);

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
            return Optional.of(READER.readTree(text));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    public static Optional<ObjectNode> readObject(byte[] text) {
        return read(text).filter(JsonNode::isObject).map(ObjectNode.class::cast);
    }

    public static byte[] write(JsonNode value) {
        try {
            return WRITER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
