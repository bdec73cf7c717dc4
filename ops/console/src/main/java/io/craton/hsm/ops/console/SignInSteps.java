package io.craton.hsm.ops.console;

import io.craton.hsm.auth.Credentials.AuthorizationResponse;
import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.oidc.OidcAuthenticator;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.auth.totp.TotpEnrolment;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.ops.console.page.ConsoleResponses;
import io.craton.hsm.ops.console.page.CsrfGuard;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.http.RateLimit;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the steps of a console sign-in: a password, a certificate or an OpenID provider, then a one-time code if
 * required. The browser's cookies carry the state between steps, so each step can go to any node. Thread-safe.
 */
final class SignInSteps {
    private static final Logger LOG = LoggerFactory.getLogger(SignInSteps.class);
    private static final URI FIRST_PAGE = URI.create("/");

    private final SessionGate gate;
    private final NodeAccess node;
    private final ConsoleAuthenticator authenticator;
    private final SignInPages pages;
    private final RateLimit rate = RateLimit.ofRequests();
    private final SecureRandom random = ModuleRandom.secure();

    SignInSteps(SessionGate gate, NodeAccess node, ConsoleAuthenticator authenticator, SignInPages pages) {
        this.gate = gate;
        this.node = node;
        this.authenticator = authenticator;
        this.pages = pages;
    }

    @FunctionalInterface
    private interface Step {
        void run(OperatorSignInService service) throws IOException;
    }

    @FunctionalInterface
    private interface FormStep {
        void run(OperatorSignInService service, Form form) throws IOException;
    }

    /** Shows the page with all sign-in methods. */
    void methods(Context context) throws IOException {
        if (authenticator.authenticate(context, true).isPresent()) {
            ConsoleResponses.redirect(context, "/");
        } else {
            withService(
                    context, service -> ConsoleResponses.html(context, methods(context, service, Optional.empty())));
        }
    }

    /** Also sets the cookie that binds the page's forms to this browser. */
    private Page methods(Context context, OperatorSignInService service, Optional<String> problem) {
        String form;
        try (SessionToken token = Cookies.FORM.token(context).orElseGet(() -> SessionToken.random(random))) {
            form = token.text();
        }
        Cookies.FORM.set(context, form);
        Decision presented = gate.judge(ConsoleAuthenticator.chain(context.req()));
        Optional<Operator> holder =
                presented instanceof Decision.Known(Operator operator) ? Optional.of(operator) : Optional.empty();
        return pages.methods(
                new SignInPages.Methods(
                        service.providers(), service.openIdProviders(), holder, presented instanceof Decision.Refused),
                CsrfGuard.tokenOf(form),
                problem);
    }

    void password(Context context) throws IOException {
        withSignInForm(context, (service, form) -> {
            try (NameAndPassword presented = new NameAndPassword(form.text("name"), form.characters("password"))) {
                proceed(context, service, service.signIn(form.text("provider"), presented, source(context)), false);
            }
        });
    }

    void certificate(Context context) throws IOException {
        withSignInForm(
                context,
                (service, _) -> proceed(
                        context,
                        service,
                        service.signIn(
                                new ClientCertificate(ConsoleAuthenticator.chain(context.req())), source(context)),
                        false));
    }

    /** Redirects the browser to an OpenID provider. */
    void provider(Context context) throws IOException {
        withSignInForm(context, (service, _) -> {
            String provider = context.pathParam("provider");
            Optional<OidcAuthenticator.Beginning> started = begin(service, provider);
            if (started.isEmpty()) {
                ConsoleResponses.html(context, methods(context, service, problem(Reason.PROVIDER_UNAVAILABLE)));
                return;
            }
            Cookies.PROVIDER.set(context, provider + "." + started.get().browserState());
            ConsoleResponses.html(
                    context,
                    pages.redirect(
                            started.get().location(),
                            "Redirecting to " + provider,
                            "After you sign in there, you return to this console."));
        });
    }

    private static Optional<OidcAuthenticator.Beginning> begin(OperatorSignInService service, String provider) {
        try {
            return service.beginInBrowser(provider);
        } catch (IOException e) {
            LOG.warn("cannot start a sign-in with provider {}: {}", provider, e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Handles the return from an OpenID provider. Only the provider that the browser was sent to is accepted (RFC 9700,
     * section 2.1).
     */
    void callback(Context context) throws IOException {
        withService(context, service -> {
            String provider = context.pathParam("provider");
            String cookie = Cookies.PROVIDER.text(context).orElse("");
            String state = cookie.startsWith(provider + ".") ? cookie.substring(provider.length() + 1) : "";
            Cookies.PROVIDER.clear(context);
            AuthorizationResponse presented = new AuthorizationResponse(context.queryParamMap(), state);
            proceed(context, service, service.signIn(provider, presented, source(context)), true);
        });
    }

    void code(Context context) throws IOException {
        withPendingSignIn(context, (service, pending, form) -> {
            char[] code = form.characters("code");
            try {
                SignIn result = service.finish(pending, code, source(context));
                if (result instanceof SignIn.Refused refused
                        && refused.refusal().reason() != Reason.NOT_PENDING) {
                    boolean enrolling = form.text("enrolling").equals("true");
                    ConsoleResponses.html(
                            context,
                            pages.code(CsrfGuard.tokenOf(pending.text()), enrolling, Optional.of(refused.message())));
                } else {
                    proceed(context, service, result, false);
                }
            } finally {
                Arrays.fill(code, '\0');
            }
        });
    }

    /** Issues a new secret, for an operator who no longer has the first one. */
    void enrolment(Context context) throws IOException {
        withPendingSignIn(context, (service, pending, _) -> enrol(context, service, pending));
    }

    private void enrol(Context context, OperatorSignInService service, SessionToken pending) {
        Optional<TotpEnrolment> enrolment = service.enrol(pending);
        ConsoleResponses.html(
                context,
                enrolment
                        .map(it -> pages.enrolment(it, CsrfGuard.tokenOf(pending.text())))
                        .orElseGet(() -> methods(context, service, problem(Reason.NOT_PENDING))));
    }

    /**
     * @param crossSite whether the browser comes from a provider's site and would not send its new cookies after a
     *     redirect
     */
    private void proceed(Context context, OperatorSignInService service, SignIn result, boolean crossSite) {
        switch (result) {
            case SignIn.Accepted(Operator operator, SessionToken token) -> {
                try (token) {
                    authenticator.begin(context, token);
                }
                if (crossSite) {
                    String message = "You are signed in as " + operator.id().name() + ".";
                    ConsoleResponses.html(context, pages.redirect(FIRST_PAGE, "Signed in", message));
                } else {
                    ConsoleResponses.redirect(context, "/");
                }
            }
            case SignIn.SecondFactorNeeded(SessionToken pending) -> {
                try (pending) {
                    Cookies.PENDING.set(context, pending.text());
                    ConsoleResponses.html(
                            context, pages.code(CsrfGuard.tokenOf(pending.text()), false, Optional.empty()));
                }
            }
            case SignIn.EnrolmentNeeded(SessionToken pending) -> {
                try (pending) {
                    Cookies.PENDING.set(context, pending.text());
                    enrol(context, service, pending);
                }
            }
            case SignIn.Refused refused ->
                ConsoleResponses.html(context, methods(context, service, Optional.of(refused.message())));
        }
    }

    private static Optional<String> problem(Reason reason) {
        return Optional.of(new SignInRefusal(reason, "").message());
    }

    private static SourceAddress source(Context context) {
        return SourceAddress.ofLiteral(context.ip());
    }

    private void withService(Context context, Step step) throws IOException {
        if (!rate.allows(context.ip(), System.nanoTime())) {
            context.header("Retry-After", "1");
            ConsoleResponses.text(context, 429, "Too many requests. Try again in a second.");
            return;
        }
        Optional<OperatorSignInService> service = node.ifServing(ServingServices::signIn);
        if (service.isEmpty()) {
            ConsoleResponses.text(context, 503, "This node is starting or rejoining the cluster. Try another node.");
            return;
        }
        try {
            step.run(service.get());
        } catch (OperatorStateUnavailableException e) {
            LOG.warn("cannot process a sign-in from {}: {}", context.ip(), e.getMessage());
            ConsoleResponses.text(context, 503, "Sign-in is unavailable: " + e.getMessage() + ".");
        }
    }

    /**
     * Runs {@code step} for a form of the sign-in page, if it comes from the browser that the page was rendered for.
     */
    private void withSignInForm(Context context, FormStep step) throws IOException {
        withService(context, service -> {
            Optional<String> secret = Cookies.FORM.text(context);
            try (Form form = CsrfGuard.read(context).orElseGet(Form::new)) {
                if (secret.isPresent() && CsrfGuard.accepts(context, form, CsrfGuard.tokenOf(secret.get()))) {
                    step.run(service, form);
                } else {
                    refuse(context, service);
                }
            }
        });
    }

    @FunctionalInterface
    private interface PendingStep {
        void run(OperatorSignInService service, SessionToken pending, Form form) throws IOException;
    }

    /** Runs {@code step} for a form that continues a pending sign-in. */
    private void withPendingSignIn(Context context, PendingStep step) throws IOException {
        withService(context, service -> {
            Optional<SessionToken> cookie = Cookies.PENDING.token(context);
            try (Form form = CsrfGuard.read(context).orElseGet(Form::new)) {
                if (cookie.isEmpty()) {
                    refuse(context, service);
                    return;
                }
                try (SessionToken pending = cookie.get()) {
                    if (CsrfGuard.accepts(context, form, CsrfGuard.tokenOf(pending.text()))) {
                        step.run(service, pending, form);
                    } else {
                        refuse(context, service);
                    }
                }
            }
        });
    }

    private void refuse(Context context, OperatorSignInService service) {
        LOG.warn("rejected a sign-in form from {}: wrong form token or origin", context.ip());
        ConsoleResponses.html(context, methods(context, service, problem(Reason.NOT_PENDING)));
    }
}
