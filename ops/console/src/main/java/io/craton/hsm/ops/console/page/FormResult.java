package io.craton.hsm.ops.console.page;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.console.page.Frame.Notice;
import io.craton.hsm.ops.http.RouteCaller.Reply;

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
    static FormResult of(Reply reply, String done, String next) {
        return switch (reply) {
            case Reply.Answered(JsonNode value) -> new Done(notice(value, done), next);
            case Reply.Refused it
            when it.status() == PendingApproval.STATUS ->
                new Done(new Notice(Notice.Kind.PENDING, it.title(), it.detail()), next);
            case Reply.Refused it ->
                new Rejected(
                        it.title(),
                        it.detail() + (it.requestId().isEmpty() ? "" : " (request " + it.requestId() + ")"),
                        next);
        };
    }

    private static Notice notice(JsonNode value, String done) {
        String words = value.path("words").asText("");
        if (value.has("failure")) {
            return new Notice(false, "Your approval was recorded, but the change did not complete", words);
        }
        if (!value.path("ok").asBoolean(true)) {
            return new Notice(false, "The check failed", words);
        }
        return done.isEmpty() ? new Notice(true, words, "") : new Notice(true, done, words);
    }
}
