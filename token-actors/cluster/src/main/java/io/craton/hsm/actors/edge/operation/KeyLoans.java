package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.OpenKey;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.function.Function;

/**
 * Handles private keys with CKA_ALWAYS_AUTHENTICATE (PKCS#11 3.2, section 4.10). No lease includes their material: the
 * token lends it for the one use that the PIN was entered for. A result, even a refusal, is returned only after the
 * token has recorded the input that used up the login. Only the same input may be repeated, as happens after a
 * failover. Functions without a context-specific login, such as C_DeriveKey, are refused. Thread-safe.
 */
public final class KeyLoans {
    private final TokenClient tokens;
    private final SessionService sessions;
    private final ObjectResolver access;
    private final CryptoModule crypto;
    private final Custodians custodians;
    private final Sealer transit;

    public KeyLoans(
            TokenClient tokens,
            SessionService sessions,
            ObjectResolver access,
            CryptoModule crypto,
            Custodians custodians,
            Sealer transit) {
        this.tokens = tokens;
        this.sessions = sessions;
        this.access = access;
        this.crypto = crypto;
        this.custodians = custodians;
        this.transit = transit;
    }

    /** A key for one use. A session object is not lent, and stays open. */
    record Loan(EdgeObject object, boolean isLent) implements AutoCloseable {
        @Override
        public void close() {
            if (isLent) {
                object.close();
            }
        }
    }

    /**
     * Returns OPERATION_NOT_INITIALIZED for a key that needs no PIN. A key that is not found goes to the token anyway:
     * it may have been destroyed since this request's first attempt.
     */
    public Outcome<Outcome.Unit> logIn(Call call, SessionHandle session, ObjectHandle key, long use, Secret pin) {
        if (!key.isWellFormed()) {
            return Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
        }
        Outcome<ObjectResolver.Resolved> opened = access.open(call, session, key);
        if (Denial.of(opened).isPresent()) {
            return opened.mapFault(_ -> Fault.KEY_HANDLE_INVALID).asRefusal();
        }
        boolean asks = !(opened instanceof Outcome.Done<ObjectResolver.Resolved>(var resolved))
                || resolved.object().needsPinPerUse();
        return asks
                ? sessions.loginForUse(call, session, key, use, pin)
                : Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
    }

    /** Applies {@code work} to the key and uses up the login. */
    <T> Outcome<T> once(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            EdgeObject known,
            Slice input,
            Function<OpenKey, Outcome<T>> work) {
        return borrow(call, session, use, known).flatMap(loan -> {
            try (loan) {
                return custodians.of(session.slot()).flatMap(loan.object()::key).flatMap(key -> {
                    Outcome<T> result = work.apply(key);
                    return UseDigest.of(crypto, operation, use, input)
                            .flatMap(digest -> spend(call, session, use, digest))
                            .flatMap(_ -> result);
                });
            }
        });
    }

    /** Begins a multi-part signature, which calls {@link #spend} when it ends. Closes the loan if it cannot begin. */
    Outcome<PartialOperation> begin(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            EdgeObject known,
            Function<OpenKey, Outcome<PartialOperation>> work) {
        Outcome<Loan> borrowed = borrow(call, session, use, known);
        if (!(borrowed instanceof Outcome.Done<Loan>(Loan loan))) {
            return borrowed.asRefusal();
        }
        Outcome<PartialOperation> begun = UseDigest.begin(crypto, operation, use)
                .flatMap(digest -> {
                    Outcome<PartialOperation> parts = custodians
                            .of(session.slot())
                            .flatMap(loan.object()::key)
                            .flatMap(work);
                    if (!parts.isDone()) {
                        digest.close();
                    }
                    return parts.map(it -> new LentOperation(use, it, digest, loan));
                });
        if (!begun.isDone()) {
            loan.close();
        }
        return begun;
    }

    private Outcome<Loan> borrow(Call call, SessionHandle session, OperationSpec use, EdgeObject known) {
        if (use.login().isEmpty()) {
            return Outcome.refused(Fault.USER_NOT_LOGGED_IN);
        }
        if (use.key().isSessionObject()) {
            return Outcome.done(new Loan(known, false));
        }
        long number = use.login().get().use();
        return tokens.ask(
                        call,
                        session.slot(),
                        replyTo -> new TokenMessage.LendKey(call.application(), session, use.key(), number, replyTo))
                .map(lent -> new EdgeObject(session.slot(), lent.uid(), lent.attributes(), lent.material(), transit))
                .map(key -> new Loan(key, true))
                .replaceFault(Fault.OBJECT_HANDLE_INVALID, Fault.KEY_HANDLE_INVALID);
    }

    /** Returns the result of a finished operation if the login can be spent on its input. */
    <T> Outcome<T> released(Call call, SessionHandle session, LentOperation ended, Outcome<T> result) {
        return ended.input()
                .flatMap(input -> spend(call, session, ended.use(), input))
                .flatMap(_ -> result);
    }

    /** Returns USER_NOT_LOGGED_IN if the PIN was not entered or was used for other input. */
    private Outcome<Outcome.Unit> spend(Call call, SessionHandle session, OperationSpec use, Octets input) {
        long number = use.login().orElseThrow().use();
        TokenCommand spend = new TokenCommand.SpendLogin(
                call.application(), session, use.key(), number, input, TimeOfDay.CLOCK.millis());
        return sessions.ask(call, session.slot(), spend).map(_ -> Outcome.Unit.UNIT);
    }
}
