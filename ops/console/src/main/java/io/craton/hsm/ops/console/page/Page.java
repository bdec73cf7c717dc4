package io.craton.hsm.ops.console.page;

/**
 * A rendered page, a page fragment or a file.
 *
 * @param fileName the name under which the browser saves the content; empty to display it
 */
public record Page(int status, String html, String contentType, String fileName) {
    public Page(int status, String html) {
        this(status, html, "text/html; charset=utf-8", "");
    }

    static Page of(String html) {
        return new Page(200, html);
    }

    public static Page download(String fileName, String contentType, String text) {
        return new Page(200, text, contentType, fileName);
    }
}
