package io.craton.hsm.keys.session;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.keys.token.KeyCaller;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An application's session with an unattended token, which serves many requests at once. Thread-safe. */
final class ResidentSession {
    private final HsmService hsm;
    private final ApplicationId application;
    private final SessionHandle handle;

    /** The latest view. It has the label and the device that the token had at the login. */
    private volatile TokenView token;

    /** The token keeps the results from the lowest of these numbers on. Guarded by this, as are the next two fields. */
    private final NavigableSet<Long> unanswered = new TreeSet<>();

    private long sequence;
    private long usedNanos;

    /** Opens the session and logs in. If that fails, nothing stays open. */
    ResidentSession(HsmService hsm, Peer.Named peer, Principal principal, TokenView token, long deadlineNanos) {
        this.hsm = hsm;
        this.token = token;
        this.application = hsm.admit(peer).application();
        try {
            handle = Refusal.valueOf(ask(principal, deadlineNanos, new HsmRequest.OpenSession(token.slot(), true)));
            Refusal.valueOf(ask(principal, deadlineNanos, new HsmRequest.LoginWithoutPin(handle)));
        } catch (RuntimeException e) {
            end();
            if (e instanceof Refusal refusal && refusal.is(Fault.USER_NOT_LOGGED_IN)) {
                throw Refusal.of(
                        Fault.USER_NOT_LOGGED_IN,
                        "Token " + Wording.quote(token.label()) + " needs a PIN. This interface serves only"
                                + " unattended tokens; an operator can change that with \"token unattended on\".");
            }
            if (e instanceof Refusal refusal && refusal.is(Fault.PIN_LOCKED)) {
                throw Refusal.of(
                        Fault.PIN_LOCKED,
                        "The login of this application to token " + Wording.quote(token.label())
                                + " was revoked. An operator can change that with \"pin set\" or \"pin remove\".");
            }
            throw e;
        }
    }

    /**
     * False if the token has closed the session or has another label, or if the principal has lost the slot. The leader
     * is asked only after this session's login or the token itself has changed, or while this node has no lease.
     */
    boolean isOpen(Principal principal, long deadlineNanos) {
        if (!principal.policy().sees(handle.slot())) {
            return false;
        }
        // The application has no other session, so its login ends with this one.
        if (hsm.isLoggedIn(application, handle.slot()) && hsm.hasSameToken(token.slot(), token.stamp())) {
            return true;
        }
        Outcome<?> view = ask(principal, deadlineNanos, new HsmRequest.GetSession(handle));
        if (view.isRefused(Fault.SESSION_HANDLE_INVALID)) {
            return false;
        }
        Refusal.valueOf(view);
        if (!hsm.hasSameToken(token.slot(), token.stamp())) {
            TokenView now = Refusal.valueOf(ask(principal, deadlineNanos, new HsmRequest.GetToken(handle.slot())));
            if (!now.label().equals(token.label())) {
                return false;
            }
            token = now;
        }
        return true;
    }

    private KeyQuestion.@Nullable Answer cached(KeyQuestion question, Principal principal) {
        return hsm.cachedAnswer(application, handle.slot(), question, principal.policy())
                .orElse(null);
    }

    KeyCaller caller(Principal principal, long deadlineNanos) {
        return new KeyCaller() {
            @Override
            public KeyScope scope() {
                return KeyScope.of(handle);
            }

            @Override
            public Optional<TokenView> knownToken() {
                return Optional.of(token);
            }

            @Override
            public Optional<Key> key(KeySelector selector, Supplier<Optional<Key>> lookUp) {
                return cached(new KeyQuestion.Find(selector), principal) instanceof KeyQuestion.Found(Key key)
                        ? Optional.of(key)
                        : lookUp.get();
            }

            @Override
            public SearchPage found(String term, Supplier<SearchPage> search) {
                KeyQuestion question = new KeyQuestion.Search(Octets.utf8(term), FoundObjects.START);
                return cached(question, principal) instanceof KeyQuestion.Searched(SearchPage page)
                        ? page
                        : search.get();
            }

            @Override
            public <T> T call(Function<Call, T> request) {
                try {
                    return numbered(principal, deadlineNanos, request);
                } catch (Refusal refusal) {
                    // As NOT_FOUND, it would look like a missing key.
                    throw refusal.is(Fault.SESSION_HANDLE_INVALID)
                            ? new Refusal(ProblemKind.UNAVAILABLE, "The token has closed the session. Try again.")
                            : refusal;
                }
            }
        };
    }

    synchronized boolean isIdle(Duration idle) {
        return unanswered.isEmpty() && System.nanoTime() - usedNanos >= idle.toNanos();
    }

    void end() {
        hsm.applicationEnded(application);
    }

    private <R> Outcome<R> ask(Principal principal, long deadlineNanos, HsmRequest<R> request) {
        return numbered(principal, deadlineNanos, call -> hsm.ask(call, request));
    }

    private <T> T numbered(Principal principal, long deadlineNanos, Function<Call, T> request) {
        Call call = begin(principal, deadlineNanos);
        try {
            return request.apply(call);
        } finally {
            answered(call);
        }
    }

    private synchronized Call begin(Principal principal, long deadlineNanos) {
        sequence++;
        unanswered.add(sequence);
        return new Call(principal, application, sequence, unanswered.first(), deadlineNanos, 0);
    }

    private synchronized void answered(Call call) {
        unanswered.remove(call.sequence());
        usedNanos = System.nanoTime();
    }
}
