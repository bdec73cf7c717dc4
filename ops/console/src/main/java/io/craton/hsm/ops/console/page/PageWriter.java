package io.craton.hsm.ops.console.page;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.route.NodeAccess;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Renders API responses with the templates. Thread-safe. */
public final class PageWriter {
    private final TemplateEngine templates = TemplateEngine.createPrecompiled(ContentType.Html);
    private final NodeAccess node;
    private final String cluster;
    private final Assets assets;

    public PageWriter(NodeAccess node, String cluster, Assets assets) {
        this.node = node;
        this.cluster = cluster;
        this.assets = assets;
    }

    /** @param commandLine the equivalent {@code craton-admin} command */
    public Frame frame(SignedInRequest request, Section section, String title, String commandLine) {
        return frame(request, section, request.session().takeNotice()).titled(title, commandLine);
    }

    /** The frame for a fragment, which leaves the notice for the next whole page. */
    public Frame fragment(SignedInRequest request, Section section) {
        return frame(request, section, Optional.empty());
    }

    private Frame frame(SignedInRequest request, Section section, Optional<Frame.Notice> notice) {
        String name = node.local().name();
        String token = request.session().formToken();
        return new Frame(section, "", "", cluster, name, request.operator(), token, notice, request.times(), assets);
    }

    /** Renders a template inside the standard layout. */
    public Page page(String template, Frame frame, Map<String, Object> values) {
        return Page.of(part(template, with(values, Map.of("frame", frame))));
    }

    /** Renders a page without navigation, for users who are not signed in. */
    public String standalone(String template, Map<String, Object> values) {
        return part(
                template,
                with(values, Map.of("cluster", cluster, "node", node.local().name(), "assets", assets)));
    }

    public static Map<String, Object> with(Map<String, Object> values, Map<String, Object> others) {
        Map<String, Object> all = new HashMap<>(values);
        all.putAll(others);
        return all;
    }

    /** Renders a template without adding any values, for example a page fragment. */
    public String part(String template, Map<String, Object> values) {
        StringOutput out = new StringOutput();
        templates.render(template, values, out);
        return out.toString();
    }

    /** Returns the response. If there is none, it ends the page's {@link Routes.Renderer} with an error page. */
    public <R> R require(Reply<R> reply, Frame frame) {
        return switch (reply) {
            case Reply.Answered<R>(R value) -> value;
            case Reply.Unanswered<R> it -> throw new ErrorPageException(refused(frame, it));
        };
    }

    public Page refused(Frame frame, Reply.Unanswered<?> it) {
        return new Page(
                it.status(),
                part(
                        "refused.jte",
                        Map.of("frame", frame, "title", it.title(), "detail", it.detail(), "request", it.requestId())));
    }

    public Page notFound(SignedInRequest request) {
        return refused(
                frame(request, Section.DASHBOARD, "Not found", CommandLines.HELP),
                new Reply.Refused<>(404, "Page not found", "Use the menu to choose a page.", ""));
    }

    public Page refusedForm(SignedInRequest request) {
        return refused(
                frame(request, Section.DASHBOARD, "Request rejected", CommandLines.HELP),
                new Reply.Refused<>(
                        403,
                        "Nothing was changed",
                        "The form has expired or is too large. Reload the page and try again.",
                        ""));
    }

    /** Carries an error page to {@link Routes}. */
    static final class ErrorPageException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient Page page;

        ErrorPageException(Page page) {
            this.page = page;
        }
    }
}
