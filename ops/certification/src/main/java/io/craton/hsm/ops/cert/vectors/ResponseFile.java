package io.craton.hsm.ops.cert.vectors;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.file.AtomicFiles;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes responses, one per line, to a partial file that is renamed when it is complete. The file is synced after each
 * group. A resumed run replays all writes, and those for groups already in the file are skipped.
 */
final class ResponseFile implements Closeable {
    /** Only the last line of a group starts with this. */
    private static final String GROUP_END = "  ]";

    private static final String TEST_START = "    ";

    private final Path target;
    private final Path part;
    private final FileChannel channel;
    private int kept;
    private int keptTests;
    private boolean isFirstSet = true;
    private boolean isFirstGroup = true;
    private boolean isFirstTest = true;

    /**
     * @param run identifies the run, so that a different run cannot resume this file
     * @param resumes whether to keep the complete groups of an earlier run
     */
    ResponseFile(Path target, String run, boolean resumes) throws IOException {
        this.target = target;
        this.part = target.resolveSibling(target.getFileName() + "." + run + ".part");
        long length = resumes && Files.exists(part) ? keepWholeGroups() : 0;
        this.channel = FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        channel.truncate(length);
        channel.position(length);
    }

    /** Counts the complete groups and returns the offset after the last one. */
    private long keepWholeGroups() throws IOException {
        long end = 0;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(part))) {
            StringBuilder start = new StringBuilder();
            long position = 0;
            int tests = 0;
            for (int read = in.read(); read >= 0; read = in.read()) {
                position++;
                if (read == '\n') {
                    tests += start.indexOf(TEST_START) == 0 ? 1 : 0;
                    if (start.indexOf(GROUP_END) == 0) {
                        kept++;
                        keptTests = tests;
                        end = position;
                    }
                    start.setLength(0);
                } else if (start.length() < TEST_START.length()) {
                    start.append((char) read);
                }
            }
        }
        return end;
    }

    /** The number of groups from an earlier run that remain to be skipped. */
    int kept() {
        return kept;
    }

    /** The number of responses from an earlier run. */
    int keptTests() {
        return keptTests;
    }

    private void line(String text) throws IOException {
        if (kept > 0) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.wrap((text + "\n").getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private static String comma(boolean isFirst) {
        return isFirst ? "" : ",";
    }

    /** An object's text without its closing brace. */
    private static String opened(ObjectNode fields) {
        String text = fields.toString();
        return text.substring(0, text.length() - 1);
    }

    void begin(VectorFile vectors) throws IOException {
        if (vectors.isList()) {
            line("[");
        }
        if (vectors.header().isPresent()) {
            line(vectors.header().get().toString());
            isFirstSet = false;
        }
    }

    /** @param fields at least one */
    void beginSet(ObjectNode fields) throws IOException {
        line(comma(isFirstSet) + opened(fields) + ",\"testGroups\":[");
        isFirstSet = false;
        isFirstGroup = true;
    }

    /** @param fields at least one */
    void beginGroup(ObjectNode fields) throws IOException {
        line(" " + comma(isFirstGroup) + opened(fields) + ",\"tests\":[");
        isFirstGroup = false;
        isFirstTest = true;
    }

    void test(ObjectNode response) throws IOException {
        line(TEST_START + comma(isFirstTest) + response);
        isFirstTest = false;
    }

    /** @param common the fields that all responses of the group share; may be empty */
    void endGroup(ObjectNode common) throws IOException {
        line(GROUP_END + comma(common.isEmpty()) + opened(common).substring(1) + "}");
        if (kept > 0) {
            kept--;
        } else {
            channel.force(false);
        }
    }

    void endSet() throws IOException {
        line("]}");
    }

    /** Completes the file and moves it to the target path. */
    void finish(VectorFile vectors) throws IOException {
        if (vectors.isList()) {
            line("]");
        }
        channel.force(true);
        AtomicFiles.moveWithoutSync(part, target);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
