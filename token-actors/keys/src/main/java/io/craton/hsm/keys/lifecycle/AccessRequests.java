package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessStatus;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenRefusals;
import java.util.Optional;

/** Asks approvers for the temporary use of a key. Methods block, and throw a {@link Refusal}. */
public record AccessRequests(TokenKeyAccess keys) {
    /**
     * Requests a right on the selected version. A repeated request returns the first one while that is unused.
     *
     * @param application named by an operator; empty if an application asks for itself
     */
    public AccessStatus request(Key key, Optional<String> application, AccessTerms terms) {
        TokenAccess token = keys.token();
        return token.inSession(
                session -> new HsmRequest.RequestAccess(
                        session, key.selectedVersion().handle(), application, terms),
                (refused, call) -> switch (Denial.of(refused).orElse(null)) {
                    case USE_NOT_GRANTED -> mayNotAsk(key, application);
                    case APPROVAL_LIMIT_REACHED -> TokenRefusals.of(refused).orElseThrow();
                    case null, default -> token.explained(refused, call);
                });
    }

    private Refusal mayNotAsk(Key key, Optional<String> application) {
        return new Refusal(
                ProblemKind.NOT_ALLOWED,
                application
                                .map(it -> "Application " + Wording.quote(Printable.shortened(it)))
                                .orElse("The application")
                        + " cannot ask to use " + keys.inWords(key) + ". That needs a secret or private key, and either"
                        + " a grant with on-approval, or a grant for these operations on a key that requires approval.");
    }

    /** @param waits whether to wait, for a part of the caller's time, while the request is pending */
    public AccessStatus status(String id, boolean waits) {
        return keys.token()
                .inSession(session -> new HsmRequest.GetAccessStatus(session, id, waits))
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND, "The application has no such request, or it ended long ago."));
    }
}
