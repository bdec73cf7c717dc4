package io.craton.hsm.auth.application;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Lifetime;
import io.craton.hsm.auth.application.ApplicationAuthenticator.SignInToken;
import io.craton.hsm.auth.application.SignInTokens.Content;
import io.craton.hsm.auth.application.SignInTokens.Link;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.SignInEnds;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A credential or sign-in token that was just found valid, and what its holder can do with it.
 *
 * @param content that of the sign-in token; for a credential, what its tokens inherit
 * @param secret the API token or access key, if that was shown
 */
record Proven(Authenticated application, Content content, Credential.@Nullable Generated secret) {
    /** Go's client renews a token as soon as it has it. A renewal that adds less than a tenth is not worth a write. */
    private static final int LEAST_GAIN_DIVISOR = 10;

    Instant expires() {
        return Objects.requireNonNull(application.expires());
    }

    /** The same application, proved by a sign-in token. */
    Proven as(Content token, SignInEnds ends) {
        return as(
                token, token.end(token.links().size(), ends, application.peer().generation()));
    }

    private Proven as(Content token, Instant end) {
        return new Proven(
                new Authenticated(
                        application.peer(),
                        application.policy(),
                        end,
                        application.profile(),
                        application.credential(),
                        application.subject(),
                        token.renewal().isPositive()),
                token,
                null);
    }

    /** Unlike a sign-in, a child does not outlast a JWT. */
    SignInToken child(Lifetime lifetime, Instant now, SignInTokens tokens) {
        if (content.links().size() >= SignInTokens.MAX_LINKS) {
            throw Refusal.malformed("This token has too many ancestors to have a child. Use one of them.");
        }
        return issue(lifetime, isToken() ? content.latest() : expires(), now, tokens);
    }

    SignInToken issue(Lifetime lifetime, Instant limit, Instant now, SignInTokens tokens) {
        Instant latest = least(limit, now.plus(lifetime.total()));
        Instant expires = least(latest, now.plus(least(lifetime.first(), SignInEnds.MAX_LIFETIME)));
        Content token = new Content(
                Stream.concat(content.links().stream(), Stream.of(Link.issued(now, expires)))
                        .toList(),
                lifetime.renewal().isPositive() ? latest : expires,
                least(lifetime.renewal(), SignInEnds.MAX_LIFETIME),
                content.binding(),
                content.subject(),
                content.chain());
        Proven issued = as(token, isToken() ? least(expires, expires()) : expires);
        return new SignInToken(tokens.write(token), issued.application(), issued.expires());
    }

    Authenticated extendedIn(RenewalStore store, Duration wanted, Instant now, SignInEnds ends) {
        if (!application.isRenewable()) {
            return application;
        }
        Link own = content.links().getLast();
        Instant until = least(
                now.plus(least(wanted.isPositive() ? wanted : own.firstLifetime(), content.renewal())),
                content.end(content.links().size() - 1, ends, application.peer().generation()));
        Duration leastGain = Duration.between(now, until).abs().dividedBy(LEAST_GAIN_DIVISOR);
        if (!until.isAfter(expires().plus(leastGain))) {
            return application;
        }
        var renewal = new ApplicationCommand.RenewSignIn(name(), own.id(), own.expiresMillis(), until.toEpochMilli());
        Proven renewed = as(content, store.change(renewal).signIns());
        if (renewed.expires().isBefore(now)) {
            throw new Refusal(ProblemKind.NOT_SIGNED_IN, "The token has just been revoked.");
        }
        return renewed.application();
    }

    AuditAction revokeIn(RenewalStore store) {
        List<AuditAction.Detail> of =
                List.of(AuditAction.detail("name", name()), AuditAction.detail("credential", application.credential()));
        if (isToken()) {
            Link own = content.links().getLast();
            store.change(new ApplicationCommand.RevokeSignIn(name(), own.id(), own.expiresMillis()));
            return AuditAction.of(
                            "RevokeSignInToken",
                            AuditAction.detail("id", Long.toString(own.id())),
                            AuditAction.detail(
                                    "expiresMillis",
                                    Math.max(own.expiresMillis(), expires().toEpochMilli())))
                    .with(of);
        }
        if (secret == null) {
            throw Refusal.malformed(
                    "A JWT or certificate cannot revoke itself. Sign in with it, and revoke that token, or"
                            + " ask an operator to remove it with \"craton-admin application set\".");
        }
        store.change(new ApplicationCommand.RevokeSecret(name(), secret));
        return AuditAction.of("RevokeCredential").with(of);
    }

    private boolean isToken() {
        return !content.links().isEmpty();
    }

    private String name() {
        return application.peer().name();
    }

    private static <T extends Comparable<T>> T least(T one, T other) {
        return Collections.min(List.of(one, other));
    }
}
