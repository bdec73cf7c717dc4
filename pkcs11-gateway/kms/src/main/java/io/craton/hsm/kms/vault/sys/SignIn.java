package io.craton.hsm.kms.vault.sys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.application.ApplicationAuthenticator.SignInToken;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.application.ApplicationInterface;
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
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes of Vault's auth methods, and of tokens. A role is an application.
 *
 * <p>No node stores a sign-in token, so it has the type {@code batch}, which clients do not try to revoke. It claims to
 * be renewable, and a renewal returns the time that is left, as in Vault at the maximum lifetime. Clients such as Spring
 * Vault sign in again only after such a renewal.
 */
public final class SignIn {
    private static final String METHODS = "Sign in with an API token, AppRole (role_id and secret_id), a JWT or"
            + " Kubernetes (jwt), or a client certificate.";

    /** Vault's default, and its default maximum. */
    private static final Duration MAX_CHILD_LIFETIME = Duration.ofDays(32);

    private final KmsAccess access;

    public SignIn(KmsAccess access) {
        this.access = access;
    }

    /** @param open the routes that need no credential */
    public void addTo(Routes open, Routes token) {
        open.write("auth/{method}/login", this::signIn).write("auth/{method}/login/{user}", _ -> {
            throw Refusal.malformed("Applications have no passwords. " + METHODS);
        });
        token.write("auth/token/create", this::createChild)
                .read("auth/token/lookup-self", SignIn::lookUp)
                .write("auth/token/lookup-self", SignIn::lookUp)
                .write("auth/token/renew-self", SignIn::renew)
                .write("auth/token/revoke-self", SignIn::revoke);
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

    /** A child has the rights of its parent, so whatever would give it fewer is refused rather than ignored. */
    private Reply createChild(VaultCall call) {
        Parameters parameters = call.parameters();
        String name = call.application().peer().name();
        if (!List.of(name, "root").containsAll(parameters.texts("policies"))) {
            throw Refusal.malformed("A child token has the grants of its parent, and no other policies. For fewer"
                    + " rights, ask an operator for another application.");
        }
        parameters.refuse("num_uses", "Give the token a short \"ttl\" instead.");
        parameters.refuse("bound_cidrs", "A token works from every address.");
        parameters.refuse("role_name", "There are no token roles.");
        parameters.refuse("id", "The cluster chooses the token.");
        parameters.refuse("no_parent", "A token ends with the credential that has obtained it.");
        parameters.ignore("display_name", "meta", "renewable", "type", "no_default_policy", "entity_alias");
        Duration lifetime = Stream.of("ttl", "lease", "period", "explicit_max_ttl")
                .flatMap(it -> parameters.duration(it).stream())
                .filter(Duration::isPositive)
                .reduce(MAX_CHILD_LIFETIME, BinaryOperator.minBy(Comparator.naturalOrder()));
        SignInToken child = access.delegate(ApplicationInterface.VAULT, call.request(), call.token(), lifetime);
        return auth(child.token(), child.application(), child.expires());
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
        ObjectNode data = described(token, name)
                .put("id", token)
                .put("type", type(token))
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

    private static Reply renew(VaultCall call) {
        call.parameters().ignore("increment");
        return auth(
                call.token().orElse(""), call.application(), call.application().expires());
    }

    private static Reply revoke(VaultCall call) {
        throw Refusal.malformed(
                isSignInToken(call.token().orElse(""))
                        ? "batch tokens cannot be revoked. This one ends when it expires, or when an operator removes"
                                + " the credential that obtained it."
                        : "Only an operator can revoke a credential: \"craton-admin application credential revoke\" for"
                                + " an API token, and \"application set\" for others.");
    }

    private static Reply auth(String token, Authenticated application, @Nullable Instant expires) {
        String name = application.peer().name();
        ObjectNode auth = described(token, name)
                .put("client_token", token)
                .put("token_type", type(token))
                .put("lease_duration", secondsUntil(expires))
                .putNull("mfa_requirement");
        auth.putArray("token_policies").add(name);
        auth.putObject("metadata").put("role_name", name);
        return new Reply(200, Reply.Form.AUTH, auth);
    }

    /** The grants of an application appear as one policy with its name. */
    private static ObjectNode described(String token, String application) {
        ObjectNode description = Reply.object()
                .put("accessor", ServerStatus.idOf(application))
                .put("entity_id", "")
                .put("renewable", isSignInToken(token))
                .put("orphan", true)
                .put("num_uses", 0);
        description.putArray("policies").add(application);
        return description;
    }

    private static String type(String token) {
        return isSignInToken(token) ? "batch" : "service";
    }

    private static boolean isSignInToken(String token) {
        return new Proof.Bearer(token).isSignInToken();
    }

    /** Zero means that it never expires. */
    private static long secondsUntil(@Nullable Instant expires) {
        return expires == null
                ? 0
                : Math.max(
                        1, Duration.between(TimeOfDay.CLOCK.instant(), expires).toSeconds());
    }
}
