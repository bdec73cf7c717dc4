package io.craton.hsm.kms.vault.sys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Lifetime;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.application.ApplicationAuthenticator.SignInToken;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.SignInEnds;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultCall;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes of Vault's auth methods, and of tokens. A role is an application. */
public final class SignIn {
    private static final String METHODS = "Sign in with an API token, AppRole (role_id and secret_id), a JWT or"
            + " Kubernetes (jwt), or a client certificate.";

    /** Of the path at which Vault had mounted a method, such as {@code kubernetes/eu/prod}. */
    private static final int MAX_METHOD_SEGMENTS = 8;

    /** A periodic token can be renewed for as long as its parent lasts. */
    private static final Duration UNLIMITED = ChronoUnit.CENTURIES.getDuration();

    private final KmsAccess access;

    public SignIn(KmsAccess access) {
        this.access = access;
    }

    /** @param open the routes that need no credential */
    public void addTo(Routes open, Routes token) {
        for (int depth = 1; depth <= MAX_METHOD_SEGMENTS; depth++) {
            open.write("auth" + "/{method}".repeat(depth) + "/login", this::signIn);
        }
        open.write("auth/{method}/login/{user}", _ -> {
            throw Refusal.malformed("Applications have no passwords. " + METHODS);
        });
        token.write("auth/token/create", call -> createChild(call, false))
                .write("auth/token/create-orphan", call -> createChild(call, true))
                .read("auth/token/lookup-self", SignIn::lookUp)
                .write("auth/token/lookup-self", SignIn::lookUp)
                .write("auth/token/renew-self", this::renew)
                .write("auth/token/revoke-self", this::revoke)
                .write("auth/token/{path:(lookup|renew|revoke)(-accessor)?}", _ -> {
                    throw Refusal.malformed(
                            "A token can look up, renew and revoke only itself. Put it into VAULT_TOKEN,"
                                    + " and run the command without it, or with -self.");
                });
    }

    /** The parameters decide the method, so that a client can keep the path at which Vault had mounted it. */
    private Reply signIn(VaultCall call) {
        Parameters parameters = call.parameters();
        SignInToken issued;
        try {
            issued = access.signIn(ApplicationInterface.VAULT, call.request(), proof(call));
        } catch (Refusal refusal) {
            throw refusal.kind() == ProblemKind.NOT_SIGNED_IN
                    ? Refusal.malformed(String.valueOf(refusal.getMessage()))
                    : refusal;
        }
        String name = issued.application().peer().name();
        for (String role : List.of("role_id", "role", "name")) {
            if (parameters
                    .text(role)
                    .filter(it -> !it.isEmpty() && !it.equals(name))
                    .isPresent()) {
                throw Refusal.malformed("The credential belongs to the application " + Wording.quote(name)
                        + ". Send that name as \"" + role + "\".");
            }
        }
        return auth(issued.token(), issued.application(), issued.expires());
    }

    /** A child has the rights of its parent. Any parameter that is not read here could ask for fewer, and is refused. */
    private Reply createChild(VaultCall call, boolean isOrphan) {
        Parameters parameters = call.parameters();
        List<String> policies = parameters.texts("policies");
        if (!policies.isEmpty()
                && !policies.contains("root")
                && !policies.contains(call.application().peer().name())) {
            throw Refusal.malformed("A child token has the grants of its parent, and no other policies. For fewer"
                    + " rights, ask an operator for another application.");
        }
        if (parameters.isSet("no_parent") || isOrphan) {
            call.warn("The token is no orphan: it ends with the token or credential that has created it.");
        }
        if (parameters.isSet("no_default_policy")) {
            call.warn("There is no default policy. Every token can look up, renew and revoke itself.");
        }
        parameters.ignore("display_name", "meta");
        Lifetime lifetime = lifetime(parameters);
        parameters.refuseOthers("A child token can be limited only in time. Give it a short \"ttl\", or ask an"
                + " operator for an application with fewer rights.");
        SignInToken child = access.delegate(ApplicationInterface.VAULT, call.request(), call.token(), lifetime);
        return auth(child.token(), child.application(), child.expires());
    }

    private static Lifetime lifetime(Parameters parameters) {
        Function<String, Optional<Duration>> given =
                name -> parameters.duration(name).filter(Duration::isPositive);
        Optional<Duration> period = given.apply("period");
        boolean isBatch = parameters.text("type").equals(Optional.of("batch"));
        return new Lifetime(
                Stream.of("ttl", "lease", "period")
                        .flatMap(name -> given.apply(name).stream())
                        .reduce(SignInEnds.MAX_LIFETIME, BinaryOperator.minBy(Comparator.naturalOrder())),
                parameters.flag("renewable").orElse(true) && !isBatch
                        ? period.orElse(SignInEnds.MAX_LIFETIME)
                        : Duration.ZERO,
                given.apply("explicit_max_ttl").orElse(period.isPresent() ? UNLIMITED : SignInEnds.MAX_LIFETIME));
    }

    private static Proof proof(VaultCall call) {
        Optional<String> bearer =
                call.parameters().text("secret_id").or(() -> call.parameters().text("jwt"));
        if (bearer.isPresent()) {
            // Token files often end with a line break.
            return new Proof.Bearer(bearer.get().strip());
        }
        if (call.request().certificates().isEmpty()) {
            throw Refusal.malformed("The request has no credential. " + METHODS);
        }
        return new Proof.Certificate(call.request().certificates());
    }

    private static Reply lookUp(VaultCall call) {
        String name = call.application().peer().name();
        String token = call.token().orElse("");
        Instant expires = call.application().expires();
        Instant now = TimeOfDay.CLOCK.instant();
        ObjectNode data = described(call.application(), token)
                .put("id", token)
                .put("type", "service")
                .put("display_name", name)
                .put("path", "auth/token/create")
                .putNull("meta")
                .put("creation_time", now.getEpochSecond())
                .put("issue_time", Reply.time(now))
                .put("expire_time", expires == null ? null : Reply.time(expires))
                .put("ttl", secondsUntil(expires))
                .put("creation_ttl", secondsUntil(expires))
                .put("explicit_max_ttl", 0);
        return Reply.of(data);
    }

    private Reply renew(VaultCall call) {
        Duration wanted = call.parameters().duration("increment").orElse(Duration.ZERO);
        Authenticated renewed =
                access.extend(ApplicationInterface.VAULT, call.request(), call.token(), call.application(), wanted);
        return auth(call.token().orElse(""), renewed, renewed.expires());
    }

    private Reply revoke(VaultCall call) {
        access.revoke(ApplicationInterface.VAULT, call.request(), call.token());
        return Reply.noContent();
    }

    private static Reply auth(String token, Authenticated application, @Nullable Instant expires) {
        String name = application.peer().name();
        ObjectNode auth = described(application, token)
                .put("client_token", token)
                .put("token_type", "service")
                .put("lease_duration", secondsUntil(expires))
                .putNull("mfa_requirement");
        auth.putArray("token_policies").add(name);
        auth.putObject("metadata").put("role_name", name);
        return new Reply(200, Reply.Form.AUTH, auth);
    }

    /** The grants of an application appear as one policy with its name. A sign-in token ends with its parent. */
    private static ObjectNode described(Authenticated application, String token) {
        ObjectNode description = Reply.object()
                .put("accessor", ServerStatus.idOf(application.peer().name()))
                .put("entity_id", "")
                .put("renewable", application.isRenewable())
                .put("orphan", !new Proof.Bearer(token).isSignInToken())
                .put("num_uses", 0);
        description.putArray("policies").add(application.peer().name());
        return description;
    }

    /** Zero means that it never expires. */
    private static long secondsUntil(@Nullable Instant expires) {
        return expires == null
                ? 0
                : Math.max(
                        1, Duration.between(TimeOfDay.CLOCK.instant(), expires).toSeconds());
    }
}
