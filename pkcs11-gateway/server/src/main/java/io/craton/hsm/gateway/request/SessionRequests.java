package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.SessionView;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.gateway.wire.Ckf;
import io.craton.hsm.gateway.wire.Cks;
import io.craton.hsm.gateway.wire.Cku;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;

/** Requests about sessions, logins and PINs (PKCS#11 3.2, sections 5.5.7 to 5.6). Thread-safe. */
final class SessionRequests {
    private final HsmService hsm;

    SessionRequests(HsmService hsm) {
        this.hsm = hsm;
    }

    Outcome<Reply> close(Call call, Request.CloseSession request) {
        return hsm.ask(call, new HsmRequest.CloseSession(new SessionHandle(request.session())))
                .map(done -> new Reply.CloseSession());
    }

    Outcome<Reply> park(Call call, Request.ParkSession request) {
        return hsm.ask(call, new HsmRequest.ParkSession(new SessionHandle(request.session())))
                .map(Reply.ParkSession::new);
    }

    Outcome<Reply> resume(Call call, Request.ResumeSession request) {
        return hsm.ask(call, new HsmRequest.ResumeSession(new SessionHandle(request.session())))
                .map(Reply.ResumeSession::new);
    }

    Outcome<Reply> info(Call call, Request.SessionInfo request) {
        return hsm.ask(call, new HsmRequest.GetSession(new SessionHandle(request.session())))
                .map(view -> new Reply.SessionInfo(view.slot().value(), state(view), flags(view), 0));
    }

    private static long flags(SessionView view) {
        return Ckf.SERIAL_SESSION | (view.readWrite() ? Ckf.RW_SESSION : 0);
    }

    private static long state(SessionView view) {
        if (view.login().isEmpty()) {
            return view.readWrite() ? Cks.RW_PUBLIC_SESSION : Cks.RO_PUBLIC_SESSION;
        }
        return switch (view.login().get()) {
            case USER -> view.readWrite() ? Cks.RW_USER_FUNCTIONS : Cks.RO_USER_FUNCTIONS;
            case SECURITY_OFFICER -> Cks.RW_SO_FUNCTIONS;
        };
    }

    Outcome<Reply> login(Call call, Request.Login request) {
        if (request.userType() == Cku.USER) {
            return login(call, request, Role.USER);
        }
        if (request.userType() == Cku.SO) {
            return login(call, request, Role.SECURITY_OFFICER);
        }
        return request.userType() == Cku.CONTEXT_SPECIFIC
                ? loginForUse(call, request)
                : Outcome.refused(Fault.USER_TYPE_INVALID);
    }

    private Outcome<Reply> loginForUse(Call call, Request.Login request) {
        return request.use() == 0
                ? Outcome.refused(Fault.OPERATION_NOT_INITIALIZED)
                : hsm.ask(
                                call,
                                new HsmRequest.LoginForUse(
                                        new SessionHandle(request.session()),
                                        new ObjectHandle(request.key()),
                                        request.use(),
                                        secret(request.pin())))
                        .map(done -> new Reply.Login());
    }

    private Outcome<Reply> login(Call call, Request.Login request, Role role) {
        SessionHandle session = new SessionHandle(request.session());
        return hsm.ask(call, new HsmRequest.Login(session, role, secret(request.pin())))
                .map(done -> new Reply.Login());
    }

    Outcome<Reply> logout(Call call, Request.Logout request) {
        return hsm.ask(call, new HsmRequest.Logout(new SessionHandle(request.session())))
                .map(done -> new Reply.Logout());
    }

    Outcome<Reply> initPin(Call call, Request.InitPin request) {
        return hsm.ask(call, new HsmRequest.InitPin(new SessionHandle(request.session()), secret(request.pin())))
                .map(done -> new Reply.InitPin());
    }

    Outcome<Reply> setPin(Call call, Request.SetPin request) {
        Secret oldPin = secret(request.oldPin());
        Secret newPin;
        try {
            newPin = secret(request.newPin());
        } catch (RuntimeException e) {
            oldPin.close();
            throw e;
        }
        return hsm.ask(call, new HsmRequest.SetPin(new SessionHandle(request.session()), oldPin, newPin))
                .map(done -> new Reply.SetPin());
    }

    private Secret secret(Slice pin) {
        return hsm.secrets().take(pin.copy());
    }
}
