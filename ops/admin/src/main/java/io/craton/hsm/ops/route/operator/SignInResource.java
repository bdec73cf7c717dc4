package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Done;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OptionalServices;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.operator.SignInView.OperatorView;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Sign-in with a password or a client certificate, followed by a one-time code if the operator's roles require one. A
 * sign-in can continue on any node.
 */
public final class SignInResource {
    /** @param provider a name from {@code GET /api/v1/providers} */
    record PasswordRequest(String provider, String name, Pin password) {}

    /** @param pending the token from the previous step */
    record Code(Pin pending, Pin code) {}

    record Pending(Pin pending) {}

    record Token(Pin token) {}

    /** @param uri for an authenticator app; {@code svg} shows it as a QR code */
    record EnrolmentView(String uri, String svg) {}

    /**
     * @param providers the password providers
     * @param openId the OpenID providers, for device and console sign-in
     */
    record ProvidersView(List<String> providers, List<String> openId) {}

    private final NodeAccess node;
    private final String cluster;

    public SignInResource(NodeAccess node, String cluster) {
        this.node = node;
        this.cluster = cluster;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.SIGN_IN_LIST_PROVIDERS,
                        Nothing.class,
                        ProvidersView.class,
                        _ -> OptionalServices.ofSignIn(
                                node, signIn -> new ProvidersView(signIn.providers(), signIn.openIdProviders()))),
                new Route<>(AdminOperation.SIGN_IN_PASSWORD, PasswordRequest.class, SignInView.class, this::signIn),
                new Route<>(
                        AdminOperation.SIGN_IN_CERTIFICATE, Nothing.class, SignInView.class, this::signInByCertificate),
                new Route<>(AdminOperation.SIGN_IN_CODE, Code.class, SignInView.class, this::finish),
                new Route<>(AdminOperation.SIGN_IN_ENROL, Pending.class, EnrolmentView.class, this::enrol),
                new Route<>(
                                AdminOperation.SIGN_IN_SHOW,
                                Nothing.class,
                                OperatorView.class,
                                call -> OperatorView.of(call.caller(), cluster))
                        .keptToOwnTokens(),
                new Route<>(AdminOperation.SIGN_IN_END, Token.class, Done.class, this::signOut));
    }

    private SignInView signIn(ApiCall<PasswordRequest> call) {
        PasswordRequest entered = call.request();
        return OptionalServices.ofSignIn(node, signIn -> {
            try (Pin password = entered.password();
                    NameAndPassword shown = new NameAndPassword(entered.name(), password.copy())) {
                return SignInView.of(signIn.signIn(entered.provider(), shown, SourceAddress.ofLiteral(call.source())));
            }
        });
    }

    private SignInView finish(ApiCall<Code> call) {
        return OptionalServices.ofSignIn(node, signIn -> {
            char[] code = call.request().code().copy();
            try (Pin _ = call.request().code();
                    Pin pending = call.request().pending()) {
                SessionToken token = token(pending).orElseThrow(SignInView::refused);
                return SignInView.of(signIn.finish(token, code, SourceAddress.ofLiteral(call.source())));
            } finally {
                Arrays.fill(code, '\0');
            }
        });
    }

    private EnrolmentView enrol(ApiCall<Pending> call) {
        return OptionalServices.ofSignIn(node, signIn -> {
            try (Pin pending = call.request().pending()) {
                return token(pending)
                        .flatMap(signIn::enrol)
                        .map(enrolment -> new EnrolmentView(enrolment.uri(), enrolment.svg()))
                        .orElseThrow(SignInView::refused);
            }
        });
    }

    private Done signOut(ApiCall<Token> call) {
        return OptionalServices.ofSignIn(node, signIn -> {
            try (Pin token = call.request().token()) {
                token(token).ifPresent(signIn::signOut);
                return Done.DONE;
            }
        });
    }

    private static Optional<SessionToken> token(Pin text) {
        return SessionToken.parse(text.text());
    }

    private SignInView signInByCertificate(ApiCall<Nothing> call) {
        return OptionalServices.ofSignIn(node, signIn -> {
            if (call.chain().isEmpty()) {
                throw SignInView.refused();
            }
            return SignInView.of(
                    signIn.signIn(new ClientCertificate(call.chain()), SourceAddress.ofLiteral(call.source())));
        });
    }
}
