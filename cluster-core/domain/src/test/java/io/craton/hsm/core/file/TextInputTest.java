package io.craton.hsm.core.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextInputTest {
    /** In UTF-16, the fourth character contains the byte of a line feed. */
    private static final String FIRST = "p\u00e4s\u010a \uD83D\uDD11 ";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void readsTheSameTextHoweverItWasSaved(SavedText form) throws IOException {
        String text = FIRST + "\n\n" + "long \u20ac\n".repeat(5_000);
        Path file = form.write(directory.resolve("text"), text);

        assertThat(TextInput.read(file, text.length())).isEqualTo(text);
        assertThat(new String(TextInput.firstLine(file, FIRST.length()))).isEqualTo(FIRST);
        assertThatThrownBy(() -> TextInput.read(file, text.length() - 1))
                .hasMessage(file + ": it is longer than " + (text.length() - 1) + " characters");
        assertThatThrownBy(() -> TextInput.firstLine(file, FIRST.length() - 1)).hasMessageContaining("longer than");
        assertThat(TextInput.read(form.write(file, ""), 1)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void readsLinesFromASlowPipeAndLeavesTheRestInIt(SavedText form) throws IOException {
        byte[] lines = form.bytes("a\n" + FIRST + "\n");
        byte[] all = Arrays.copyOf(lines, lines.length + 1);
        all[lines.length] = (byte) 0xff;
        InputStream content = new ByteArrayInputStream(all);
        TextInput input = TextInput.lines(new InputStream() {
            @Override
            public int read() throws IOException {
                return content.read();
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return content.read(buffer, offset, Math.min(1, length));
            }
        });

        assertThat(new String(input.line(100))).isEqualTo("a");
        assertThat(new String(input.line(100))).isEqualTo(FIRST);
        assertThat(content.readAllBytes()).containsExactly(0xff);
    }

    @Test
    void dropsTheMarkOfEachOfSeveralJoinedFiles() throws IOException {
        Path file = Files.writeString(directory.resolve("joined"), "\uFEFFone\r\n\uFEFFtwo");

        assertThat(TextInput.read(file, 100)).isEqualTo("one\ntwo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
    void refusesOtherEncodingsWithoutQuotingTheText(String charset) throws IOException {
        for (String text : List.of("hunter\u00e42\n", "hunter2\u00e4")) {
            Path file = Files.write(directory.resolve("pin"), text.getBytes(Charset.forName(charset)));

            assertThatThrownBy(() -> TextInput.read(file, 100))
                    .hasMessageContainingAll(file.toString(), "UTF-8")
                    .hasMessageNotContaining("hunter");
            assertThatThrownBy(() -> TextInput.firstLine(file, 100))
                    .hasMessageContainingAll(file.toString(), "UTF-8")
                    .hasMessageNotContaining("hunter");
        }
    }

    @Test
    void stopsReadingAnEndlessInput() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return '\r';
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                Arrays.fill(buffer, offset, offset + length, (byte) '\r');
                return length;
            }
        };

        assertThatThrownBy(() -> TextInput.readSecret(endless, 10_000)).hasMessageContaining("longer than");
        assertThatThrownBy(() -> TextInput.lines(endless).line(100)).hasMessageContaining("longer than");
    }

    @Test
    void wipesTheBuffersThatASecretHasPassedThrough() throws IOException {
        List<byte[]> buffers = new ArrayList<>();
        InputStream in = new ByteArrayInputStream("secret\n".repeat(2_000).getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                buffers.add(buffer);
                return super.read(buffer, offset, length);
            }
        };

        assertThat(new String(TextInput.lines(in).line(100))).isEqualTo("secret");
        assertThat(TextInput.readSecret(in, 20_000)).hasSize(7 * 1_999);
        assertThat(buffers).isNotEmpty().allSatisfy(buffer -> assertThat(buffer).containsOnly(0));
    }
}
