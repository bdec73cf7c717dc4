package io.craton.hsm.ops.cli.migration;

import io.craton.hsm.ops.cli.migration.SourceObject.Value;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses an object file of SoftHSM2: a generation counter, then the type, the kind and the value of each attribute. All
 * numbers have 64 bits and are big-endian.
 */
final class SoftHsmFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final int FLAG = 1;
    private static final int NUMBER = 2;
    private static final int BYTES = 3;
    private static final int TEMPLATE = 4;
    private static final int MECHANISMS = 5;

    private SoftHsmFile() {}

    /** The byte strings of a private object are still encrypted. */
    static Map<Long, Value> read(Path file) throws SourceException {
        byte[] bytes = {};
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new SourceException("its file is too large");
            }
            ByteBuffer content = ByteBuffer.wrap(bytes);
            content.getLong();
            return attributes(content, true);
        } catch (BufferUnderflowException e) {
            throw damaged();
        } catch (AccessDeniedException e) {
            throw new SourceException("permission denied: " + file);
        } catch (IOException e) {
            throw new SourceException("cannot read " + file);
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private static Map<Long, Value> attributes(ByteBuffer content, boolean mayNest) throws SourceException {
        Map<Long, Value> attributes = new HashMap<>();
        while (content.hasRemaining()) {
            long type = content.getLong();
            attributes.put(type, value(Math.clamp(content.getLong(), 0, MECHANISMS + 1), content, mayNest));
        }
        return attributes;
    }

    private static Value value(int kind, ByteBuffer content, boolean mayNest) throws SourceException {
        if (kind == TEMPLATE && !mayNest) {
            throw damaged();
        }
        return switch (kind) {
            case FLAG -> new SourceObject.Flag(content.get() != 0);
            case NUMBER -> new SourceObject.Word(content.getLong());
            case BYTES -> new SourceObject.Bytes(bytes(content));
            case TEMPLATE -> new SourceObject.Nested(attributes(ByteBuffer.wrap(bytes(content)), false));
            case MECHANISMS -> {
                List<Long> mechanisms = new ArrayList<>();
                for (long left = content.getLong(); left != 0; left--) {
                    mechanisms.add(content.getLong());
                }
                yield new SourceObject.Words(mechanisms);
            }
            default -> throw damaged();
        };
    }

    private static byte[] bytes(ByteBuffer content) throws SourceException {
        long length = content.getLong();
        if (length < 0 || length > content.remaining()) {
            throw damaged();
        }
        byte[] bytes = new byte[(int) length];
        content.get(bytes);
        return bytes;
    }

    static SourceException damaged() {
        return new SourceException("its file is damaged, or SoftHSM2 is writing it");
    }
}
