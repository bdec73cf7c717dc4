package io.craton.hsm.ops.console.page;

import io.craton.hsm.listener.SecurityHeaders;
import io.craton.hsm.ops.console.page.Frame.Notice;
import io.craton.hsm.ops.http.RouteCaller;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Writes the console's HTTP responses, always with the security headers. */
public final class ConsoleResponses {
    public static final String SIGN_IN = "/sign-in";

    private ConsoleResponses() {}

    public static void headers(Context context) {
        SecurityHeaders.OF_PAGES.forEach(context::header);
    }

    public static void html(Context context, Page page) {
        headers(context);
        if (!page.fileName().isEmpty()) {
            attachment(context, page.fileName());
        }
        context.status(page.status())
                .contentType(page.contentType())
                .result(page.html().getBytes(StandardCharsets.UTF_8));
    }

    static void attachment(Context context, String fileName) {
        context.header(
                "Content-Disposition", "attachment; filename=\"" + fileName.replaceAll("[^A-Za-z0-9._-]", "_") + "\"");
    }

    /** Answers a form. The console's script gets a rejection as JSON, so that the form and its input stay open. */
    public static void result(Context context, ConsoleSession session, FormResult result) {
        switch (result) {
            case FormResult.Done(Notice notice, String next) -> {
                session.setNotice(notice);
                redirect(context, next);
            }
            case FormResult.Rejected(Notice notice, String _)
            when isScripted(context) -> {
                String tone = notice.kind() == Notice.Kind.PENDING ? "warn" : "bad";
                json(context, Map.of("title", notice.title(), "detail", notice.detail(), "tone", tone));
            }
            case FormResult.Rejected(Notice notice, String back) -> {
                session.setNotice(notice);
                redirect(context, back);
            }
            case FormResult.Shown(Page page) -> html(context, page);
            case FormResult.Download download ->
                Downloads.send(context, download).ifPresent(failure -> result(context, session, failure));
        }
    }

    private static boolean isScripted(Context context) {
        return context.header("X-Console-Form") != null;
    }

    private static void json(Context context, Map<String, String> value) {
        headers(context);
        context.status(200).contentType("application/json").result(RouteCaller.json(value));
    }

    public static void text(Context context, int status, String text) {
        headers(context);
        context.status(status).contentType("text/plain").result(text);
    }

    public static void redirect(Context context, String path) {
        if (isScripted(context)) {
            // The script would follow a redirect itself and so use up the notice.
            json(context, Map.of("next", path));
            return;
        }
        headers(context);
        // Javalin's own method fails for a path that has no route.
        context.header("Location", path).status(HttpStatus.SEE_OTHER);
    }

    /** htmx navigates to another page only on an {@code HX-Redirect} header. */
    public static void toSignIn(Context context) {
        if (PageParameters.isPart(context)) {
            headers(context);
            context.header("HX-Redirect", SIGN_IN).status(200);
        } else {
            redirect(context, SIGN_IN);
        }
    }
}
