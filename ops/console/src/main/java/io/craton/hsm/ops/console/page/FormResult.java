package io.craton.hsm.ops.console.page;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.FailureReport;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.console.page.Frame.Notice;
import io.craton.hsm.ops.http.Reply;

/** What the browser does after it has submitted a form. */
public sealed interface FormResult {
    /** Goes to the page {@code next}, which shows the notice. */
    record Done(Notice notice, String next) implements FormResult {}

    /**
     * Stays in the form, keeps its input and shows there what is wrong, or that an approval must come first.
     *
     * @param back the page that shows the notice if the browser runs no scripts
     */
    record Rejected(Notice notice, String back) implements FormResult {
        public Rejected(String title, String detail, String back) {
            this(new Notice(false, title, detail), back);
        }
    }

    /** Shows a result that cannot be requested again, such as a new certificate. */
    record Shown(Page page) implements FormResult {}

    /** Streams a file of any size. The browser itself must send the form, as it does for {@code ui.action}. */
    record Download(String fileName, PrivateFile.Content content, String back) implements FormResult {}

    /**
     * The usual result of an API call. A request that waits for approval counts as done.
     *
     * @param done the success message; empty to show the API's message instead
     */
    static FormResult of(Reply<?> reply, String done, String next) {
        return switch (reply) {
            case Reply.Answered<?>(Object value) -> new Done(notice(value, done), next);
            case Reply.Pending<?> it -> new Done(new Notice(Notice.Kind.PENDING, it.title(), it.detail()), next);
            case Reply.Refused<?> it ->
                new Rejected(
                        it.title(),
                        it.detail() + (it.requestId().isEmpty() ? "" : " (request " + it.requestId() + ")"),
                        next);
        };
    }

    /** The API's message in a response; empty if it has none. */
    static String message(Object response) {
        return response instanceof HasMessage it ? it.words() : "";
    }

    private static Notice notice(Object response, String done) {
        return switch (response) {
            case ApprovalEntry it
            when it.failure() != null ->
                new Notice(false, "Your approval was recorded, but the change did not complete", it.words());
            case FailureReport it when !it.failure().isEmpty() -> new Notice(false, "The check failed", it.failure());
            default ->
                done.isEmpty() ? new Notice(true, message(response), "") : new Notice(true, done, message(response));
        };
    }
}
