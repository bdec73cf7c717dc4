package io.craton.hsm.actors.access;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Operation;
import org.jspecify.annotations.Nullable;

/**
 * What a request needs of a policy, apart from grants on objects, which the edge checks when it opens or creates them.
 *
 * @param slot the slot that must be granted, if any
 * @param missing the fault if it is not: the same as if the slot or session did not exist
 */
record Requirement(Kind kind, @Nullable SlotId slot, Fault missing) {
    enum Kind {
        UNLIMITED,
        /** Counts against the rate of signatures. */
        SIGNATURE,
        /** Counts against the rate of other operations. */
        OPERATION,
        /** Needs the right to act as security officer. */
        OFFICER
    }

    private static final Requirement NONE = new Requirement(Kind.UNLIMITED, null, Fault.SLOT_ID_INVALID);

    /** Cases are tested in order, so frequent ones come first. */
    static Requirement of(HsmRequest<?> request) {
        return switch (request) {
            case HsmRequest.Sign r -> in(r.session(), Kind.SIGNATURE);
            case HsmRequest.Verify r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.Encrypt r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.Decrypt r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.SignRecover r -> in(r.session(), Kind.SIGNATURE);
            case HsmRequest.VerifyRecover r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.Digest r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.GenerateRandom r -> in(r.session(), Kind.OPERATION);
            // An operation in several parts counts once, when it begins.
            case HsmRequest.BeginOperation r ->
                in(r.session(), r.operation() == Operation.SIGN ? Kind.SIGNATURE : Kind.OPERATION);
            case HsmRequest.UpdateOperation r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.DigestKey r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.FinishOperation r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.FinishVerify r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.FindObjects r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.GetAttributes r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.GetPublicAttributes r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.GetToken r -> on(r.slot(), Kind.UNLIMITED);
            case HsmRequest.OpenSession r -> on(r.slot(), Kind.UNLIMITED);
            case HsmRequest.CloseAllSessions r -> on(r.slot(), Kind.UNLIMITED);
            case HsmRequest.ParkSession r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.ResumeSession r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.GetSession r -> in(r.session(), Kind.UNLIMITED);
            // An application that has lost a slot can still release what it holds there.
            case HsmRequest.CloseSession _, HsmRequest.Logout _, HsmRequest.CancelOperation _ -> NONE;
            // The list is filtered. Receipts are authenticated, and restore only the application's session objects.
            case HsmRequest.ListTokens _, HsmRequest.PresentReceipts _ -> NONE;
            case HsmRequest.Login r -> in(r.session(), r.role() == Role.USER ? Kind.UNLIMITED : Kind.OFFICER);
            case HsmRequest.LoginForUse r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.InitToken r -> on(r.slot(), Kind.OFFICER);
            case HsmRequest.InitPin r -> in(r.session(), Kind.OFFICER);
            // Only the token knows whether this changes a shared PIN, which needs the right of the security officer.
            case HsmRequest.SetPin r -> in(r.session(), Kind.UNLIMITED);
            case HsmRequest.LoginWithoutPin r -> in(r.session(), Kind.UNLIMITED);
            // Refusing to destroy a session object would only make the application leak it.
            case HsmRequest.DestroyObject r ->
                in(r.session(), r.object().isSessionObject() ? Kind.UNLIMITED : Kind.OPERATION);
            case KeyRequest.Unwrap r -> in(r.session(), Kind.OPERATION);
            case KeyRequest<?> r -> {
                Kind kind = r instanceof KeyRequest.Changing ? Kind.OPERATION : Kind.UNLIMITED;
                yield r.scope()
                        .session()
                        .map(session -> in(session, kind))
                        .orElseGet(() -> on(r.scope().slot(), kind));
            }
            case HsmRequest.CreateObject r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.CreateObjects r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.CheckObject r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.CopyObject r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.SetAttributes r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.GenerateKey r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.DerivePasswordKey r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.GenerateKeyPair r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.WrapKey r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.UnwrapKey r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.DeriveKey r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.DeriveTlsKeys r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.EncapsulateKey r -> in(r.session(), Kind.OPERATION);
            case HsmRequest.DecapsulateKey r -> in(r.session(), Kind.OPERATION);
        };
    }

    private static Requirement in(SessionHandle session, Kind kind) {
        return new Requirement(kind, session.slot(), Fault.SESSION_HANDLE_INVALID);
    }

    private static Requirement on(SlotId slot, Kind kind) {
        return new Requirement(kind, slot, Fault.SLOT_ID_INVALID);
    }
}
