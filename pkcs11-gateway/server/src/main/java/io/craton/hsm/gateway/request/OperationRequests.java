package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.CipherExchange;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Requests that use keys, compute digests or generate random bytes (PKCS#11 3.2, sections 5.8 to 5.15 and 5.21). They
 * run on the calling thread, and the service reads their data from the frame without copying. Thread-safe.
 */
final class OperationRequests {
    private static final long NO_LOGIN = 0;

    private final HsmService hsm;

    OperationRequests(HsmService hsm) {
        this.hsm = hsm;
    }

    Outcome<Reply> sign(Call call, Request.Sign request) {
        return use(request.mechanism(), request.key(), request.use())
                .flatMap(use ->
                        hsm.ask(call, new HsmRequest.Sign(new SessionHandle(request.session()), use, request.data())))
                .map(signature -> new Reply.Sign(Slice.of(signature)));
    }

    Outcome<Reply> verify(Call call, Request.Verify request) {
        return use(request.mechanism(), request.key())
                .flatMap(use -> hsm.ask(
                        call,
                        new HsmRequest.Verify(
                                new SessionHandle(request.session()),
                                use,
                                request.data(),
                                request.signature().copy())))
                .map(_ -> new Reply.Verify());
    }

    Outcome<Reply> signRecoverably(Call call, Request.SignRecover request) {
        return use(request.mechanism(), request.key(), request.use())
                .flatMap(use -> hsm.ask(
                        call, new HsmRequest.SignRecover(new SessionHandle(request.session()), use, request.data())))
                .map(signature -> new Reply.SignRecover(Slice.of(signature)));
    }

    Outcome<Reply> recover(Call call, Request.VerifyRecover request) {
        return use(request.mechanism(), request.key())
                .flatMap(use -> hsm.ask(
                        call,
                        new HsmRequest.VerifyRecover(new SessionHandle(request.session()), use, request.signature())))
                .map(data -> new Reply.VerifyRecover(Slice.of(data)));
    }

    Outcome<Reply> encrypt(Call call, Request.Encrypt request) {
        return use(request.mechanism(), request.key())
                .flatMap(use -> hsm.ask(
                        call, new HsmRequest.Encrypt(new SessionHandle(request.session()), use, request.data())))
                .map(encrypted -> new Reply.Encrypt(Slice.of(encrypted)));
    }

    Outcome<Reply> decrypt(Call call, Request.Decrypt request) {
        return use(request.mechanism(), request.key(), request.use())
                .flatMap(use -> hsm.ask(
                        call, new HsmRequest.Decrypt(new SessionHandle(request.session()), use, request.data())))
                .map(plain -> new Reply.Decrypt(Slice.of(plain)));
    }

    Outcome<Reply> digest(Call call, Request.Digest request) {
        return MechanismReader.read(request.mechanism())
                .flatMap(use -> hsm.ask(
                        call,
                        new HsmRequest.Digest(new SessionHandle(request.session()), use.mechanism(), request.data())))
                .map(digest -> new Reply.Digest(Slice.of(digest)));
    }

    Outcome<Reply> check(Call call, Request.CheckUse request) {
        @Nullable
        Operation operation = switch (request.kind()) {
            case Wire.OPERATION_SIGN_RECOVER -> Operation.SIGN_RECOVER;
            case Wire.OPERATION_VERIFY_RECOVER -> Operation.VERIFY_RECOVER;
            default -> operation(request.kind());
        };
        @Nullable Mechanism mechanism = MechanismNumbers.mechanism(request.mechanism());
        if (operation == null || mechanism == null) {
            return Outcome.refused(operation == null ? Fault.ARGUMENTS_BAD : Fault.MECHANISM_INVALID);
        }
        SessionHandle session = new SessionHandle(request.session());
        return hsm.ask(call, new HsmRequest.GetPublicAttributes(session, new ObjectHandle(request.key())))
                .flatMap(key -> checkType(call, session, key, mechanism)
                        .flatMap(_ -> ObjectRules.usable(key, operation, mechanism)))
                .map(_ -> new Reply.CheckUse());
    }

    /** The operation enforces this rule, but only the function that starts it may return this fault. */
    private Outcome<Outcome.Unit> checkType(Call call, SessionHandle session, Attributes key, Mechanism mechanism) {
        return key.keyType().filter(mechanism::tolerates).isEmpty()
                ? Outcome.OK
                : hsm.ask(call, new HsmRequest.GetToken(session.slot()))
                        .flatMap(token -> Outcome.enforce(
                                token.policy().keyPolicy().checkType(key, mechanism, MechanismParameters.None.NONE)));
    }

    Outcome<Reply> begin(Call call, Request.OperationBegin request) {
        Operation operation = operation(request.kind());
        if (operation == null) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        return use(request.mechanism(), request.key(), request.use())
                .flatMap(use -> hsm.ask(
                        call,
                        new HsmRequest.BeginOperation(
                                new SessionHandle(request.session()),
                                request.operation(),
                                operation,
                                use,
                                new CipherExchange(Wire.MAX_OUTPUT_BYTES, request.passBytes()))))
                .map(_ -> new Reply.OperationBegin());
    }

    private static Outcome<OperationSpec> use(Wire.MechanismUse mechanism, long key) {
        return use(mechanism, key, NO_LOGIN);
    }

    /** @param login the number of the context-specific login */
    private static Outcome<OperationSpec> use(Wire.MechanismUse mechanism, long key, long login) {
        Optional<OperationSpec.Login> given = login == NO_LOGIN
                ? Optional.empty()
                : Optional.of(new OperationSpec.Login(login, MechanismReader.octets(mechanism.parameters())));
        return MechanismReader.read(mechanism)
                .map(read -> new OperationSpec(read.mechanism(), read.parameters(), new ObjectHandle(key), given));
    }

    private static @Nullable Operation operation(int kind) {
        return switch (kind) {
            case Wire.OPERATION_ENCRYPT -> Operation.ENCRYPT;
            case Wire.OPERATION_DECRYPT -> Operation.DECRYPT;
            case Wire.OPERATION_DIGEST -> Operation.DIGEST;
            case Wire.OPERATION_SIGN -> Operation.SIGN;
            case Wire.OPERATION_VERIFY -> Operation.VERIFY;
            default -> null;
        };
    }

    Outcome<Reply> update(Call call, Request.OperationUpdate request) {
        return hsm.ask(
                        call,
                        new HsmRequest.UpdateOperation(
                                new SessionHandle(request.session()), request.operation(), request.data()))
                .map(output -> new Reply.OperationUpdate(Slice.of(output)));
    }

    Outcome<Reply> digestKey(Call call, Request.OperationKey request) {
        return hsm.ask(
                        call,
                        new HsmRequest.DigestKey(
                                new SessionHandle(request.session()),
                                request.operation(),
                                new ObjectHandle(request.key())))
                .map(_ -> new Reply.OperationKey());
    }

    Outcome<Reply> finish(Call call, Request.OperationFinish request) {
        SessionHandle session = new SessionHandle(request.session());
        if (request.signature().isEmpty()) {
            return hsm.ask(call, new HsmRequest.FinishOperation(session, request.operation()))
                    .map(output -> new Reply.OperationFinish(Slice.of(output)));
        }
        return hsm.ask(
                        call,
                        new HsmRequest.FinishVerify(
                                session,
                                request.operation(),
                                request.signature().copy()))
                .map(valid -> new Reply.OperationFinish(Slice.EMPTY));
    }

    Outcome<Reply> cancel(Call call, Request.OperationCancel request) {
        return hsm.ask(call, new HsmRequest.CancelOperation(new SessionHandle(request.session()), request.operation()))
                .map(done -> new Reply.OperationCancel());
    }

    Outcome<Reply> random(Call call, Request.GenerateRandom request) {
        if (request.length() > Wire.MAX_RANDOM_BYTES) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        return hsm.ask(call, new HsmRequest.GenerateRandom(new SessionHandle(request.session()), request.length()))
                .map(random -> new Reply.GenerateRandom(Slice.of(random)));
    }
}
