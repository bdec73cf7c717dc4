package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.api.operator.SignInApi.CodeRequest;
import io.craton.hsm.ops.api.operator.SignInApi.EnrolmentRequest;
import io.craton.hsm.ops.api.operator.SignInApi.EnrolmentView;
import io.craton.hsm.ops.api.operator.SignInApi.PasswordRequest;
import io.craton.hsm.ops.api.operator.SignInApi.ProvidersView;
import io.craton.hsm.ops.api.operator.SignInApi.SignOutRequest;
import io.craton.hsm.ops.api.operator.SignInView;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Sign-in with a password or a client certificate, followed by a one-time code if the operator's roles require one. A
 * sign-in can continue on any node.
 */
public final class SignInResource {

    private final NodeAccess node;
    private final String cluster;

    public SignInResource(NodeAccess node, String cluster) {
        this.node = node;
        this.cluster = cluster;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(
                        SignInApi.LIST_PROVIDERS,
                        _ -> Refusals.ofSignIn(
                                node, signIn -> new ProvidersView(signIn.providers(), signIn.openIdProviders()))),
                Route.of(SignInApi.PASSWORD, this::signIn),
                Route.of(SignInApi.CERTIFICATE, this::signInByCertificate),
                Route.of(SignInApi.CODE, this::finish),
                Route.of(SignInApi.ENROL, this::enrol),
                Route.of(SignInApi.SHOW, call -> SignInViews.operator(call.caller(), cluster))
                        .keptToOwnTokens(),
                Route.of(SignInApi.END, this::signOut));
    }

    private SignInView signIn(ApiCall<PasswordRequest> call) {
        PasswordRequest entered = call.request();
        return Refusals.ofSignIn(node, signIn -> {
            try (Pin password = entered.password();
                    NameAndPassword shown = new NameAndPassword(entered.name(), password.copy())) {
                return SignInViews.of(signIn.signIn(entered.provider(), shown, SourceAddress.ofLiteral(call.source())));
            }
        });
    }

    private SignInView finish(ApiCall<CodeRequest> call) {
        return Refusals.ofSignIn(node, signIn -> {
            char[] code = call.request().code().copy();
            try (Pin _ = call.request().code();
                    Pin pending = call.request().pending()) {
                SessionToken token = token(pending).orElseThrow(SignInViews::refused);
                return SignInViews.of(signIn.finish(token, code, SourceAddress.ofLiteral(call.source())));
            } finally {
                Arrays.fill(code, '\0');
            }
        });
    }

    private EnrolmentView enrol(ApiCall<EnrolmentRequest> call) {
        return Refusals.ofSignIn(node, signIn -> {
            try (Pin pending = call.request().pending()) {
                return token(pending)
                        .flatMap(signIn::enrol)
                        .map(enrolment -> new EnrolmentView(enrolment.uri(), enrolment.svg()))
                        .orElseThrow(SignInViews::refused);
            }
        });
    }

    private Empty signOut(ApiCall<SignOutRequest> call) {
        return Refusals.ofSignIn(node, signIn -> {
            try (Pin token = call.request().token()) {
                token(token).ifPresent(signIn::signOut);
                return new Empty();
            }
        });
    }

    private static Optional<SessionToken> token(Pin text) {
        return SessionToken.parse(text.text());
    }

    private SignInView signInByCertificate(ApiCall<Empty> call) {
        return Refusals.ofSignIn(node, signIn -> {
            if (call.chain().isEmpty()) {
                throw SignInViews.refused();
            }
            return SignInViews.of(
                    signIn.signIn(new ClientCertificate(call.chain()), SourceAddress.ofLiteral(call.source())));
        });
    }
}
