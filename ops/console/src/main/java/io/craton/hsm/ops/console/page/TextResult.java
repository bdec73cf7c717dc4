package io.craton.hsm.ops.console.page;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.Map;
import java.util.function.Function;

/**
 * A page with a text that a form has produced and the cluster does not store, such as a certificate request.
 *
 * @param text takes the text from the API's response
 * @param file the name of its download
 */
public record TextResult(String title, String lead, Function<JsonNode, String> text, String file) {
    public static <R extends Record> TextResult of(
            String title, String lead, Endpoint<?, R> endpoint, Function<R, String> text, String file) {
        return new TextResult(title, lead, answer -> text.apply(Change.read(endpoint, answer)), file);
    }

    /** Makes the change, and shows its text with a link back to the change's next page. */
    public FormResult show(
            RouteCaller api,
            PageWriter writer,
            SignedInRequest request,
            Change change,
            Map<String, String> path,
            String command) {
        Reply reply = change.ask(api, request, path);
        Frame.Section section = path.containsKey("slot") ? Frame.Section.OBJECTS : Frame.Section.of(change.next());
        return reply.answer()
                .<FormResult>map(answer -> new FormResult.Shown(writer.page(
                        "text-result.jte",
                        writer.frame(request, section, title, command),
                        Map.of("lead", lead, "text", text.apply(answer), "file", file, "back", change.nextPage(path)))))
                .orElseGet(() -> change.result(reply, path));
    }
}
