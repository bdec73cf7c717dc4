package io.craton.hsm.core.file;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** The forms in which editors and shells save a text. All must give the same result. */
public enum SavedText {
    UNIX(UTF_8, "", "\n"),
    WINDOWS(UTF_8, "", "\r\n"),
    NOTEPAD(UTF_8, "\uFEFF", "\r\n"),
    POWERSHELL(UTF_16LE, "\uFEFF", "\r\n"),
    BIG_ENDIAN(UTF_16BE, "\uFEFF", "\n");

    private final Charset charset;
    private final String mark;
    private final String lineBreak;

    SavedText(Charset charset, String mark, String lineBreak) {
        this.charset = charset;
        this.mark = mark;
        this.lineBreak = lineBreak;
    }

    public byte[] bytes(String text) {
        return (mark + text.replace("\n", lineBreak)).getBytes(charset);
    }

    public Path write(Path file, String text) throws IOException {
        return Files.write(file, bytes(text));
    }
}
