package io.craton.hsm.ops.console.page;

import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.Map;

/**
 * A page with a text that a form has produced and the cluster does not store, such as a certificate request.
 *
 * @param field the field of the API's response that has the text
 * @param file the name of its download
 */
public record TextResult(String title, String lead, String field, String file) {

    /** Makes the change, and shows its text with a link back to the change's next page. */
    public FormResult show(
            RouteCaller api,
            PageWriter writer,
            SignedInRequest request,
            Change change,
            Map<String, String> path,
            String command) {
        Reply reply = change.ask(api, request, path);
        Frame.Section section = path.containsKey("slot") ? Frame.Section.OBJECTS : Frame.Section.ATTESTATION;
        return reply.answer()
                .<FormResult>map(answer -> new FormResult.Shown(writer.page(
                        "text-result.jte",
                        writer.frame(request, section, title, command),
                        Map.of(
                                "lead",
                                lead,
                                "text",
                                answer.path(field).asText(),
                                "file",
                                file,
                                "back",
                                change.nextPage(path)))))
                .orElseGet(() -> change.result(reply, path));
    }
}
