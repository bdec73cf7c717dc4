package io.craton.hsm.core.application;

import io.craton.hsm.core.application.ApplicationMachine.Decision;
import io.craton.hsm.core.application.ApplicationMachine.Reason;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what an application asks for its own credentials and sign-in tokens. That leaves the author of its entry alone,
 * who may own the application.
 */
record OwnChanges(ApplicationRegistry registry, RegisteredApplication application, long nowMillis) {
    private static final Decision UNCHANGED = new Decision.Accepted(List.of());

    private static final Decision NOT_RENEWED =
            new Decision.Refused(Reason.CONFLICT, "The credential is not due for a renewal, or may not be renewed.");

    private static final Decision NO_ROOM = new Decision.Refused(
            Reason.FULL, "Too many applications have revoked a token. Ask an operator to remove its credential.");

    Decision decide(ApplicationCommand.Own command) {
        return switch (command) {
            case ApplicationCommand.RenewSecret it -> renew(it);
            case ApplicationCommand.RenewCertificate it -> renew(it);
            case ApplicationCommand.RenewSignIn it -> renew(it);
            case ApplicationCommand.RevokeSignIn it -> revoke(it);
            case ApplicationCommand.RevokeSecret it -> revoke(it);
        };
    }

    private Decision renew(ApplicationCommand.RenewSecret renewal) {
        Credential.Generated proven = renewal.proven();
        List<Credential> credentials = new ArrayList<>(application.credentials());
        if (!application.renewals().allowed() || !credentials.contains(proven) || !proven.isDue(nowMillis)) {
            return NOT_RENEWED;
        }
        credentials.set(credentials.indexOf(proven), proven.renewed(renewal.verifier(), renewal.salt(), nowMillis));
        return stored(application.withCredentials(credentials, application.blocked()));
    }

    private Decision renew(ApplicationCommand.RenewCertificate renewal) {
        Renewals renewals = application.renewals();
        if (!application.credentials().contains(new Credential.Enrolled(renewal.fingerprint()))
                || !renewals.isDue(renewal, nowMillis)) {
            return NOT_RENEWED;
        }
        return stored(
                application.withRenewals(renewals.with(renewal.fingerprint(), nowMillis + renewal.lifetimeMillis())));
    }

    private Decision renew(ApplicationCommand.RenewSignIn renewal) {
        SignInEnds ends = registry.signIns().at(nowMillis);
        long endMillis = ends.endMillis(application.generation(), renewal.token(), renewal.expiresMillis());
        if (!application.renewals().allowed() || endMillis <= nowMillis || renewal.untilMillis() <= endMillis) {
            return NOT_RENEWED;
        }
        return ends.renewing(application.generation(), renewal.token(), renewal.untilMillis())
                .map(next -> stored(ends, next))
                .orElse(NOT_RENEWED);
    }

    private Decision revoke(ApplicationCommand.RevokeSignIn revocation) {
        SignInEnds ends = registry.signIns().at(nowMillis);
        long endMillis = ends.endMillis(application.generation(), revocation.token(), revocation.expiresMillis());
        return endMillis == 0
                ? UNCHANGED
                : ends.revoking(application.generation(), revocation.token(), endMillis, nowMillis)
                        .map(next -> stored(ends, next))
                        .orElse(NO_ROOM);
    }

    private Decision revoke(ApplicationCommand.RevokeSecret revocation) {
        List<Credential> credentials = new ArrayList<>(application.credentials());
        return credentials.removeIf(it -> it.text().equals(revocation.proven().text()))
                ? stored(application.withCredentials(credentials, application.blocked()))
                : UNCHANGED;
    }

    private static Decision stored(RegisteredApplication next) {
        return new Decision.Accepted(List.of(new ApplicationEvent.Stored(next)));
    }

    private Decision stored(SignInEnds before, SignInEnds after) {
        return new Decision.Accepted(after.byApplication().keySet().stream()
                .filter(it -> !after.of(it).equals(before.of(it)))
                .<ApplicationEvent>map(it -> new ApplicationEvent.SignInsStored(it, after.of(it), nowMillis))
                .toList());
    }
}
