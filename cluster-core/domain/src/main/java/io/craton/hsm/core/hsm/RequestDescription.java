package io.craton.hsm.core.hsm;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The one table of what the decorators of the HSM need to know about a request: the right that it needs, how it is
 * audited, and whether it is a cryptographic service. A new request does not compile until it has a row.
 *
 * @param action its name in the audit log
 * @param slot the slot that must be granted, if any
 * @param isService whether it sets the service indicator (FIPS 140-3 IG 2.4.C)
 * @param use null unless the caller chooses a mechanism
 */
public record RequestDescription(
        String action,
        Need need,
        Recording recording,
        @Nullable SlotId slot,
        @Nullable SessionHandle session,
        boolean isService,
        @Nullable Use use) {

    /** What a request needs of a policy, apart from grants on objects, which the edge checks when it opens them. */
    public enum Need {
        UNLIMITED,
        /** Counts against the rate of signatures. */
        SIGNATURE,
        /** Counts against the rate of other operations. */
        OPERATION,
        /** Needs the right to act as security officer. */
        OFFICER
    }

    /** When the audit log gets a record of a request. A denied request always has one, up to a limit. */
    public enum Recording {
        /** Only if it is denied. */
        QUERY,
        /** If it returns key material or a stored secret, and then before the reply. */
        READ,
        /** Unless uses of keys are left out. The record may follow the reply. */
        USE,
        /** Before the reply. As a step of a larger request, only if it fails. */
        LOGIN,
        /** Before the reply, unless it has only created or destroyed session objects. */
        OBJECT_CHANGE,
        /** Before the reply. This includes whatever reveals or copies a key. */
        CHANGE
    }

    /** A mechanism of the caller's choice, and what it is used for. */
    public record Use(Mechanism mechanism, Operation operation, MechanismParameters parameters) {}

    /** Cases are tested in order, so frequent ones come first. */
    public static RequestDescription of(HsmRequest<?> request) {
        return switch (request) {
            case HsmRequest.Sign r -> withKey("Sign", r, Need.SIGNATURE, Recording.USE, Operation.SIGN);
            case HsmRequest.Verify r -> keyUse("Verify", r, Operation.VERIFY);
            case HsmRequest.Encrypt r -> keyUse("Encrypt", r, Operation.ENCRYPT);
            case HsmRequest.Decrypt r -> keyUse("Decrypt", r, Operation.DECRYPT);
            case HsmRequest.SignRecover r ->
                withKey("SignRecover", r, Need.SIGNATURE, Recording.USE, Operation.SIGN_RECOVER);
            case HsmRequest.VerifyRecover r -> keyUse("VerifyRecover", r, Operation.VERIFY_RECOVER);
            case HsmRequest.Digest r ->
                in("Digest", r.session(), Need.OPERATION, Recording.QUERY).serving(r.mechanism(), Operation.DIGEST);
            case HsmRequest.GenerateRandom r ->
                in("GenerateRandom", r.session(), Need.OPERATION, Recording.QUERY)
                        .serving();

            // An operation in several parts counts once, when it begins.
            case HsmRequest.BeginOperation r -> begin(r);
            case HsmRequest.UpdateOperation r ->
                query("UpdateOperation", r.session()).serving();
            case HsmRequest.DigestKey r -> part("DigestKey", r);
            case HsmRequest.FinishOperation r -> part("Finish", r);
            case HsmRequest.FinishVerify r -> part("Finish", r);

            case HsmRequest.FindObjects r -> query("FindObjects", r.session());
            case HsmRequest.GetAttributes r -> in("GetAttributeValue", r.session(), Need.UNLIMITED, Recording.READ);
            case HsmRequest.GetPublicAttributes r -> query("GetAttributeValue", r.session());
            case HsmRequest.GetToken r -> on("GetToken", r.slot(), Need.UNLIMITED, Recording.QUERY);
            case HsmRequest.OpenSession r -> on("OpenSession", r.slot(), Need.UNLIMITED, Recording.QUERY);
            case HsmRequest.CloseAllSessions r -> on("CloseAllSessions", r.slot(), Need.UNLIMITED, Recording.QUERY);
            case HsmRequest.ParkSession r -> query("ParkSession", r.session());
            case HsmRequest.ResumeSession r -> query("ResumeSession", r.session());
            case HsmRequest.GetSession r -> query("GetSession", r.session());
            // An application that has lost a slot can still release what it holds there.
            case HsmRequest.CloseSession _ -> withoutGrant("CloseSession", null, Recording.QUERY);
            case HsmRequest.CancelOperation _ -> withoutGrant("CancelOperation", null, Recording.QUERY);
            case HsmRequest.Logout r -> withoutGrant("Logout", r.session(), Recording.LOGIN);
            // The list is filtered. Receipts are authenticated, and restore only the application's session objects.
            case HsmRequest.ListTokens _ -> withoutGrant("ListTokens", null, Recording.QUERY);
            case HsmRequest.PresentReceipts _ -> withoutGrant("PresentReceipts", null, Recording.QUERY);

            case HsmRequest.Login r ->
                in("Login", r.session(), r.role() == Role.USER ? Need.UNLIMITED : Need.OFFICER, Recording.LOGIN);
            case HsmRequest.LoginForUse r -> in("Login", r.session(), Need.UNLIMITED, Recording.LOGIN);
            case HsmRequest.LoginWithoutPin r -> in("Login", r.session(), Need.UNLIMITED, Recording.LOGIN);
            case HsmRequest.InitToken r -> on("InitToken", r.slot(), Need.OFFICER, Recording.CHANGE);
            case HsmRequest.InitPin r -> in("InitPIN", r.session(), Need.OFFICER, Recording.CHANGE);
            // Only the token knows whether this changes a shared PIN, which needs the right of the security officer.
            case HsmRequest.SetPin r -> in("SetPIN", r.session(), Need.UNLIMITED, Recording.CHANGE);

            // Refusing to destroy a session object would only make the application leak it.
            case HsmRequest.DestroyObject r ->
                in(
                                "DestroyObject",
                                r.session(),
                                r.object().isSessionObject() ? Need.UNLIMITED : Need.OPERATION,
                                Recording.OBJECT_CHANGE)
                        .serving();
            case HsmRequest.CreateObject r ->
                creation("CreateObject", r.scope()).serving();
            case HsmRequest.CreateObjects r ->
                keyChange("CreateObject", r.scope()).serving();
            case HsmRequest.CheckObject r -> within("CheckObject", r.scope(), Need.OPERATION, Recording.QUERY);
            case HsmRequest.CopyObject r -> change("CopyObject", r.session()).serving();
            case HsmRequest.SetAttributes r -> change("SetAttributeValue", r.session());
            case HsmRequest.GenerateKey r ->
                creation("GenerateKey", r.scope()).serving(r.mechanism(), Operation.GENERATE);
            case HsmRequest.DerivePasswordKey r ->
                creation("GenerateKey", KeyScope.of(r.session()))
                        .serving(new Use(Mechanism.PKCS5_PBKD2, Operation.GENERATE, r.parameters()));
            case HsmRequest.GenerateKeyPair r ->
                creation("GenerateKeyPair", r.scope()).serving(r.mechanism(), Operation.GENERATE_KEY_PAIR);
            case HsmRequest.WrapKey r -> disclosure("WrapKey", r, Operation.WRAP);
            case HsmRequest.UnwrapKey r -> newKey("UnwrapKey", r, Operation.UNWRAP);
            // The result of CKM_HKDF_DATA is readable.
            case HsmRequest.DeriveKey r
            when r.use().mechanism() == Mechanism.HKDF_DATA -> disclosure("DeriveKey", r, Operation.DERIVE);
            case HsmRequest.DeriveKey r -> newKey("DeriveKey", r, Operation.DERIVE);
            case HsmRequest.DeriveTlsKeys r -> newKey("DeriveKey", r, Operation.DERIVE);
            // The ciphertext reveals the key to the holder of the private key.
            case HsmRequest.EncapsulateKey r -> disclosure("EncapsulateKey", r, Operation.ENCAPSULATE);
            case HsmRequest.DecapsulateKey r -> newKey("DecapsulateKey", r, Operation.DECAPSULATE);
            case HsmRequest.RequestAccess r -> change("RequestAccess", r.session());
            case HsmRequest.GetAccessStatus r -> query("GetAccessStatus", r.session());
            case KeyRequest<?> r -> ofKeys(r);
        };
    }

    private static RequestDescription ofKeys(KeyRequest<?> request) {
        KeyScope scope = request.scope();
        return switch (request) {
            case KeyRequest.Find _,
                    KeyRequest.ListPage _,
                    KeyRequest.ListNames _,
                    KeyRequest.ListObjects _,
                    KeyRequest.ListDeleted _,
                    KeyRequest.Search _,
                    KeyRequest.LookUp _,
                    KeyRequest.ReadState _,
                    KeyRequest.ReadLimits _,
                    KeyRequest.ReadSettings _,
                    KeyRequest.ListDue _ -> within("ReadKeys", scope, Need.UNLIMITED, Recording.QUERY);
            case KeyRequest.StatefulSigning r ->
                r.change().isPresent()
                        ? within("SetStatefulSigning", scope, Need.UNLIMITED, Recording.CHANGE)
                        : within("ReadKeys", scope, Need.UNLIMITED, Recording.QUERY);
            case KeyRequest.Configure _ -> keyChange("ChangeSetting", scope);
            case KeyRequest.Unwrap r -> withKey("UnwrapKey", r, Need.OPERATION, Recording.CHANGE, Operation.UNWRAP);
            case KeyRequest.Adopt _ ->
                within("AdoptKey", scope, Need.UNLIMITED, Recording.CHANGE).serving();
            // The audit log has a name for each kind of KeyChange instead of this one.
            case KeyRequest.Change r ->
                r.change().destroys() ? keyChange("ChangeKey", scope).serving() : keyChange("ChangeKey", scope);
            case KeyRequest.ChangeSecret r ->
                r.change() instanceof SecretChange.Configure
                        ? keyChange("ChangeKey", scope)
                        : keyChange("ChangeKey", scope).serving();
            case KeyRequest.Rotate _, KeyRequest.RotateIfDue _ ->
                keyChange("RotateKey", scope).serving();
            case KeyRequest.AddVersion _ -> keyChange("AddKeyVersion", scope).serving();
            case KeyRequest.ReplaceCertificates _ ->
                keyChange("ReplaceCertificates", scope).serving();
        };
    }

    /** The fault if the slot is not granted: the same as if the slot or session did not exist. */
    public Fault missing() {
        return slot != null && session != null ? Fault.SESSION_HANDLE_INVALID : Fault.SLOT_ID_INVALID;
    }

    /** An operation with a key is recorded before it produces output. */
    private static RequestDescription begin(HsmRequest.BeginOperation request) {
        boolean hasKey = !request.use().key().equals(OperationSpec.NO_KEY);
        return withKey(
                "Begin",
                request,
                request.operation() == Operation.SIGN ? Need.SIGNATURE : Need.OPERATION,
                hasKey ? Recording.USE : Recording.QUERY,
                request.operation());
    }

    private static RequestDescription part(String action, HsmRequest.Continuing request) {
        return in(action, request.session(), Need.UNLIMITED, Recording.USE).serving();
    }

    private static RequestDescription keyUse(String action, HsmRequest.WithKey request, Operation operation) {
        return withKey(action, request, Need.OPERATION, Recording.USE, operation);
    }

    private static RequestDescription newKey(String action, HsmRequest.WithKey request, Operation operation) {
        return withKey(action, request, Need.OPERATION, Recording.OBJECT_CHANGE, operation);
    }

    private static RequestDescription disclosure(String action, HsmRequest.WithKey request, Operation operation) {
        return withKey(action, request, Need.OPERATION, Recording.CHANGE, operation);
    }

    private static RequestDescription withKey(
            String action, HsmRequest.WithKey request, Need need, Recording recording, Operation operation) {
        SessionHandle session = request.session();
        Use use = new Use(request.use().mechanism(), operation, request.use().parameters());
        return new RequestDescription(action, need, recording, session.slot(), session, true, use);
    }

    private static RequestDescription query(String action, SessionHandle session) {
        return in(action, session, Need.UNLIMITED, Recording.QUERY);
    }

    private static RequestDescription creation(String action, KeyScope scope) {
        return within(action, scope, Need.OPERATION, Recording.OBJECT_CHANGE);
    }

    private static RequestDescription change(String action, SessionHandle session) {
        return in(action, session, Need.OPERATION, Recording.CHANGE);
    }

    private static RequestDescription keyChange(String action, KeyScope scope) {
        return within(action, scope, Need.OPERATION, Recording.CHANGE);
    }

    private static RequestDescription within(String action, KeyScope scope, Need need, Recording recording) {
        return new RequestDescription(
                action, need, recording, scope.slot(), scope.session().orElse(null), false, null);
    }

    private static RequestDescription in(String action, SessionHandle session, Need need, Recording recording) {
        return new RequestDescription(action, need, recording, session.slot(), session, false, null);
    }

    private static RequestDescription on(String action, SlotId slot, Need need, Recording recording) {
        return new RequestDescription(action, need, recording, slot, null, false, null);
    }

    private static RequestDescription withoutGrant(
            String action, @Nullable SessionHandle session, Recording recording) {
        return new RequestDescription(action, Need.UNLIMITED, recording, null, session, false, null);
    }

    private RequestDescription serving() {
        return new RequestDescription(action, need, recording, slot, session, true, null);
    }

    private RequestDescription serving(Mechanism mechanism, Operation operation) {
        return serving(new Use(mechanism, operation, MechanismParameters.None.NONE));
    }

    private RequestDescription serving(Use chosen) {
        return new RequestDescription(action, need, recording, slot, session, true, chosen);
    }
}
