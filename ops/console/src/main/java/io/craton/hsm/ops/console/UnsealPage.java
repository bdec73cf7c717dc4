package io.craton.hsm.ops.console;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.craton.hsm.listener.HttpsServer;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.ConsoleResponses;
import io.craton.hsm.ops.console.page.CsrfGuard;
import io.craton.hsm.ops.console.page.Documentation;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.http.BrowserOrigin;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The form for a passphrase or a share. It needs no sign-in and no form token, because it uses no cookie or certificate
 * that another site could borrow. Thread-safe.
 */
public final class UnsealPage {
    static final String PATH = "/unseal";

    private final RouteCaller api;
    private final BiFunction<String, Map<String, Object>, String> templates;
    private final Supplier<String> waitingFor;

    /** @param waitingFor empty on a running node */
    UnsealPage(
            RouteCaller api, BiFunction<String, Map<String, Object>, String> templates, Supplier<String> waitingFor) {
        this.api = api;
        this.templates = templates;
        this.waitingFor = waitingFor;
    }

    /**
     * Starts the console of a sealed node, which has only this page.
     *
     * @throws IOException with a one-line message, see {@link HttpsServer#start}
     */
    public static HttpsServer startSealed(
            ListenerSettings settings, RouteCaller api, String cluster, String node, Supplier<String> waitingFor)
            throws IOException {
        Assets assets = Assets.load();
        TemplateEngine engine = TemplateEngine.createPrecompiled(ContentType.Html);
        Map<String, Object> fixed = Map.of("cluster", cluster, "node", node, "assets", assets);
        UnsealPage page = new UnsealPage(
                api,
                (template, values) -> {
                    StringOutput out = new StringOutput();
                    engine.render(template, PageWriter.with(values, fixed), out);
                    return out.toString();
                },
                waitingFor);
        return HttpsServer.start("console", settings, config -> {
            assets.addTo(config);
            Documentation.installed().addTo(config);
            page.addTo(config);
            config.routes.addHttpHandler(HandlerType.GET, "*", UnsealPage::toForm);
            config.routes.addHttpHandler(HandlerType.POST, "*", UnsealPage::toForm);
        });
    }

    private static void toForm(Context context) {
        if (PageParameters.isPart(context)) {
            ConsoleResponses.text(context, 503, "This node is sealed.");
        } else {
            ConsoleResponses.redirect(context, PATH);
        }
    }

    void addTo(JavalinConfig config) {
        config.routes.addHttpHandler(HandlerType.GET, PATH, context -> show(context, 200, "", true, Optional.empty()));
        config.routes.addHttpHandler(HandlerType.POST, PATH, this::submit);
    }

    private void submit(Context context) throws IOException {
        try (Form form = CsrfGuard.read(context).orElseGet(Form::new)) {
            if (!BrowserOrigin.isOwn(context.req())) {
                show(
                        context,
                        403,
                        "",
                        true,
                        Optional.of("The form did not come from this console. Nothing was changed."));
                return;
            }
            switch (api.submitAnonymously(
                    context.ip(), ClusterKeyApi.UNSEAL, form.json(List.of("secret"), List.of()))) {
                case Reply.Answered(ClusterKeyApi.UnsealProgress progress) ->
                    show(context, 200, progress.words(), !progress.sealed().isEmpty(), Optional.empty());
                case Reply.Unanswered<?> refused ->
                    show(context, refused.status(), "", true, Optional.of(refused.detail()));
            }
        }
    }

    private void show(Context context, int status, String done, boolean needsMore, Optional<String> problem) {
        Map<String, Object> values = Map.of(
                "waitingFor", needsMore ? waitingFor.get() : "",
                "done", done,
                "needsMore", needsMore,
                "problem", problem,
                "recipients", recipients(context));
        ConsoleResponses.html(context, new Page(status, templates.apply("unseal.jte", values)));
    }

    /** The other nodes that can receive the secret. Empty if this node's key file is not protected. */
    private List<ClusterKeyApi.Recipient> recipients(Context context) {
        return api.submitAnonymously(context.ip(), ClusterKeyApi.UNSEAL_RECIPIENTS, RouteCaller.json(new Empty()))
                .answer()
                .map(ClusterKeyApi.Recipients::others)
                .orElse(List.of());
    }
}
