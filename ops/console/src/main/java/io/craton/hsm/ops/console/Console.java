package io.craton.hsm.ops.console;

import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.listener.HttpsServer;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.ConsoleResponses;
import io.craton.hsm.ops.console.page.CsrfGuard;
import io.craton.hsm.ops.console.page.Documentation;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.ops.route.NodeAccess;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The console's HTTPS server. It routes the requests of signed-in operators to pages and form handlers. Thread-safe.
 */
public final class Console implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    private final Assets assets;
    private final PageWriter writer;
    private final DashboardPages dashboard;
    private final Routes routes;
    private final ConsoleAuthenticator authenticator;
    private final SignInSteps signIn;
    private final UnsealPage unseal;
    private final LiveStatus status;

    /** Set once, before {@link #start} returns. */
    private @Nullable HttpsServer server;

    private Console(SessionGate gate, Assets assets, RouteCaller api, NodeAccess node, String cluster) {
        this.assets = assets;
        this.status = new LiveStatus();
        this.writer = new PageWriter(node, cluster, assets);
        this.unseal = new UnsealPage(api, writer::standalone, () -> "");
        this.dashboard = new DashboardPages(api, writer);
        this.routes = Areas.routes(api, writer, dashboard);
        this.authenticator = new ConsoleAuthenticator(gate, node);
        this.signIn = new SignInSteps(gate, node, authenticator, new SignInPages(writer));
    }

    /**
     * Starts the server, which runs until it is closed.
     *
     * @param api the API that all pages and changes go through
     * @throws IOException with a one-line message, see {@link HttpsServer#start}
     */
    public static Console start(
            ListenerSettings settings, SessionGate gate, RouteCaller api, NodeAccess node, String cluster)
            throws IOException {
        Console console = new Console(gate, Assets.load(), api, node, cluster);
        try {
            console.server = HttpsServer.start("console", settings, console::add);
            return console;
        } catch (IOException e) {
            console.status.close();
            console.authenticator.close();
            throw e;
        }
    }

    /** The port it listens on. */
    public int port() {
        return server == null ? 0 : server.port();
    }

    private void add(JavalinConfig config) {
        assets.addTo(config);
        Documentation.installed().addTo(config);
        unseal.addTo(config);
        addSignIn(config);
        config.routes.addHttpHandler(
                HandlerType.POST,
                "/sign-out",
                context -> change(context, _ -> ConsoleResponses.redirect(context, authenticator.signOut(context))));
        config.routes.addHttpHandler(HandlerType.GET, "/events", this::events);
        routes.pages()
                .forEach((path, page) -> config.routes.addHttpHandler(
                        HandlerType.GET,
                        path,
                        context -> page(context, request -> page.render(request, PageParameters.of(context)))));
        routes.forms()
                .forEach((path, form) -> config.routes.addHttpHandler(
                        HandlerType.POST,
                        path,
                        context -> change(
                                context,
                                request -> ConsoleResponses.result(
                                        context,
                                        request.session(),
                                        form.handle(request, PageParameters.of(context))))));
        config.routes.error(404, context -> page(context, writer::notFound));
        config.routes.error(405, context -> page(context, writer::notFound));
        config.routes.exception(
                OperatorStateUnavailableException.class,
                (e, context) -> ConsoleResponses.text(context, 503, "The request failed: " + e.getMessage() + "."));
        config.routes.exception(RuntimeException.class, this::failed);
    }

    private void addSignIn(JavalinConfig config) {
        String provider = ConsoleResponses.SIGN_IN + "/oidc/{provider}";
        config.routes.addHttpHandler(HandlerType.GET, ConsoleResponses.SIGN_IN, signIn::methods);
        config.routes.addHttpHandler(HandlerType.POST, ConsoleResponses.SIGN_IN + "/password", signIn::password);
        config.routes.addHttpHandler(HandlerType.POST, ConsoleResponses.SIGN_IN + "/certificate", signIn::certificate);
        config.routes.addHttpHandler(HandlerType.POST, ConsoleResponses.SIGN_IN + "/code", signIn::code);
        config.routes.addHttpHandler(HandlerType.POST, ConsoleResponses.SIGN_IN + "/enrolment", signIn::enrolment);
        config.routes.addHttpHandler(HandlerType.POST, provider, signIn::provider);
        config.routes.addHttpHandler(HandlerType.GET, provider + "/return", signIn::callback);
    }

    private void failed(RuntimeException failure, Context context) {
        LOG.error("console request failed: {} {}", context.method(), context.path(), failure);
        ConsoleResponses.text(context, 500, "Internal error. See the node's log for details.");
    }

    /** Automatic polling does not count as activity, so it does not keep the sign-in alive. */
    private void page(Context context, Function<SignedInRequest, Page> render) {
        authenticator
                .authenticate(context, !PageParameters.isPolling(context))
                .ifPresentOrElse(
                        request -> ConsoleResponses.html(context, render.apply(request)),
                        () -> ConsoleResponses.toSignIn(context));
    }

    /** Checks the form's token and origin, and then lets {@code make} make the change and respond. */
    private void change(Context context, Consumer<SignedInRequest> make) throws IOException {
        Optional<SignedInRequest> request = authenticator.authenticate(context, true);
        if (request.isEmpty()) {
            ConsoleResponses.toSignIn(context);
            return;
        }
        try (Form form = CsrfGuard.read(context).orElseGet(Form::new)) {
            if (CsrfGuard.accepts(context, form, request.get().session().formToken())) {
                make.accept(request.get().with(form));
            } else {
                LOG.warn(
                        "rejected a console form from {}: wrong form token or origin",
                        request.get().operator().id());
                ConsoleResponses.html(context, writer.refusedForm(request.get()));
            }
        }
    }

    private void events(Context context) throws IOException {
        if (authenticator.authenticate(context, true).isEmpty()) {
            ConsoleResponses.text(context, 401, "Not signed in.");
            return;
        }
        ConsoleResponses.headers(context);
        status.stream(context, () -> authenticator.authenticate(context, false), dashboard::live);
    }

    @Override
    public void close() {
        status.close();
        authenticator.close();
        if (server != null) {
            server.close();
        }
    }
}
