package io.craton.hsm.ops.console.page;

import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;
import java.util.function.Function;

/**
 * Shows the result of a form as text to copy or download, such as a certificate request. The cluster does not store it.
 *
 * @param text takes the text from the API's response
 * @param file the name of its download
 */
public record TextResult<R extends Record>(String title, String lead, Function<R, String> text, String file) {

    /** Makes the change, and shows its text with a link back to the change's next page. */
    public FormResult show(
            RouteCaller api,
            PageWriter writer,
            SignedInRequest request,
            Change<?, R> change,
            Map<String, String> path,
            String command) {
        Reply<R> reply = change.ask(api, request, path);
        Frame.Section section = path.containsKey("slot") ? Frame.Section.OBJECTS : Frame.Section.of(change.next());
        return reply.answer()
                .<FormResult>map(answer -> new FormResult.Shown(writer.page(
                        "text-result.jte",
                        writer.frame(request, section, title, command),
                        Map.of("lead", lead, "text", text.apply(answer), "file", file, "back", change.nextPage(path)))))
                .orElseGet(() -> change.result(reply, path));
    }
}
