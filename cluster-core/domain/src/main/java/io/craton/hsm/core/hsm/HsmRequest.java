package io.craton.hsm.core.hsm;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessStatus;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.fault.Outcome.Unit;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.session.PresentedReceipts;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.session.SessionLimits;
import java.util.List;
import java.util.Optional;

/**
 * A request to the HSM, passed to {@link HsmService#ask}. A new request does not compile until the service handles it,
 * and {@link RequestDescription} has a row for it.
 *
 * <p>A request owns its secrets and templates, and {@link #close} wipes them. PINs and key material travel only as
 * {@link Secret} or inside a {@link Template}, and data as {@link Slice}, so {@code toString} never prints them.
 *
 * @param <R> the result of a successful request
 */
@SuppressWarnings("ArrayRecordComponent") // Requests are never compared, and their arrays are not copied.
public sealed interface HsmRequest<R> extends AutoCloseable {
    /** Wipes the secrets of this request. Idempotent. */
    @Override
    default void close() {}

    /** A request that runs a mechanism with a key. */
    interface WithKey {
        SessionHandle session();

        OperationSpec use();
    }

    /** A request that continues or finishes an operation in several parts. */
    interface Continuing {
        SessionHandle session();

        long operationNumber();
    }

    /**
     * A request that can create a whole key, instead of objects that may repeat any name. {@link CallNames#change} then
     * has the new key.
     */
    interface Creating<R> {
        /** Empty for the objects of PKCS#11, which need a session. */
        Optional<KeyCreation> creation();

        /** The same request with this {@link #creation}. It shares the secrets of this one. */
        HsmRequest<R> asKey(KeyCreation given);
    }

    /** Admits the requests of {@link KeyRequest}, which are declared in their own file. */
    sealed interface AboutKeys<R> extends HsmRequest<R> permits KeyRequest {}

    // Tokens

    /** The tokens in the granted slots among {@code slots}, and the first empty one of these, ordered by slot. */
    record ListTokens() implements HsmRequest<List<TokenView>> {}

    record GetToken(SlotId slot) implements HsmRequest<TokenView> {}

    record InitToken(SlotId slot, Secret soPin, String label) implements HsmRequest<Unit> {
        @Override
        public void close() {
            soPin.close();
        }
    }

    record InitPin(SessionHandle session, Secret pin) implements HsmRequest<Unit> {
        @Override
        public void close() {
            pin.close();
        }
    }

    record SetPin(SessionHandle session, Secret oldPin, Secret newPin) implements HsmRequest<Unit> {
        @Override
        public void close() {
            oldPin.close();
            newPin.close();
        }
    }

    // Sessions

    record OpenSession(SlotId slot, boolean readWrite) implements HsmRequest<SessionHandle> {}

    record CloseSession(SessionHandle session) implements HsmRequest<Unit> {}

    /**
     * Keeps a session that the application has closed, for {@link ResumeSession} at this node. The node closes it if it
     * is not resumed soon. The result is false, and the session stays open, if it cannot be parked.
     */
    record ParkSession(SessionHandle session) implements HsmRequest<Boolean> {}

    /** The result is true if the session was parked here and can be used again. Otherwise it must be closed. */
    record ResumeSession(SessionHandle session) implements HsmRequest<Boolean> {}

    record CloseAllSessions(SlotId slot) implements HsmRequest<Unit> {}

    record GetSession(SessionHandle session) implements HsmRequest<SessionView> {}

    record Login(SessionHandle session, Role role, Secret pin) implements HsmRequest<Unit> {
        @Override
        public void close() {
            pin.close();
        }
    }

    /**
     * Supplies the user PIN for one use of a key with CKA_ALWAYS_AUTHENTICATE (CKU_CONTEXT_SPECIFIC). Refused with
     * OPERATION_NOT_INITIALIZED for any other key.
     *
     * @param use a number that the application chooses and repeats in {@link OperationSpec#login}
     */
    record LoginForUse(SessionHandle session, ObjectHandle key, long use, Secret pin) implements HsmRequest<Unit> {
        @Override
        public void close() {
            pin.close();
        }
    }

    /**
     * Logs the application in as the user of an unattended token, for code in the node that has authenticated the caller
     * itself. No request of the wire protocol may map to this one. Refused with USER_NOT_LOGGED_IN if the token is
     * attended. A key with CKA_ALWAYS_AUTHENTICATE still needs a PIN.
     */
    record LoginWithoutPin(SessionHandle session) implements HsmRequest<Unit> {}

    record Logout(SessionHandle session) implements HsmRequest<Unit> {}

    // Objects

    record CreateObject(KeyScope scope, Template template, Optional<KeyCreation> creation)
            implements HsmRequest<ObjectHandle>, Creating<ObjectHandle> {
        public CreateObject(KeyScope scope, Template template) {
            this(scope, template, Optional.empty());
        }

        public CreateObject(SessionHandle session, Template template) {
            this(KeyScope.of(session), template);
        }

        @Override
        public CreateObject asKey(KeyCreation given) {
            return new CreateObject(scope, template, Optional.of(given));
        }

        @Override
        public void close() {
            template.close();
        }
    }

    /**
     * Creates token objects in one change, so that either all of them exist or none.
     *
     * @param templates 1 to {@link #MAX_OBJECTS}, each with CKA_TOKEN true
     */
    record CreateObjects(KeyScope scope, List<Template> templates, Optional<KeyCreation> creation)
            implements HsmRequest<List<ObjectHandle>>, Creating<List<ObjectHandle>> {
        /** The audit record names every object. */
        public static final int MAX_OBJECTS = ObjectName.MAX_PER_REQUEST;

        public CreateObjects(KeyScope scope, List<Template> templates) {
            this(scope, templates, Optional.empty());
        }

        public CreateObjects(SessionHandle session, List<Template> templates) {
            this(KeyScope.of(session), templates);
        }

        @Override
        public CreateObjects asKey(KeyCreation given) {
            return new CreateObjects(scope, templates, Optional.of(given));
        }

        @Override
        public void close() {
            templates.forEach(Template::close);
        }
    }

    /** Validates a template as {@link CreateObject} does, and returns the attributes that the object would have. */
    record CheckObject(KeyScope scope, Template template) implements HsmRequest<Attributes> {
        @Override
        public void close() {
            template.close();
        }
    }

    record CopyObject(SessionHandle session, ObjectHandle source, Template changes)
            implements HsmRequest<ObjectHandle> {
        @Override
        public void close() {
            changes.close();
        }
    }

    record DestroyObject(SessionHandle session, ObjectHandle object) implements HsmRequest<Unit> {}

    record SetAttributes(SessionHandle session, ObjectHandle object, Template changes) implements HsmRequest<Unit> {
        @Override
        public void close() {
            changes.close();
        }
    }

    /**
     * Returns one answer for each type, in the same order.
     *
     * @param readsSecret whether the caller fetches the object, so that the audit log records even a public value
     */
    record GetAttributes(SessionHandle session, ObjectHandle object, List<AttributeType> types, boolean readsSecret)
            implements HsmRequest<List<AttributeAnswer>> {
        public GetAttributes(SessionHandle session, ObjectHandle object, List<AttributeType> types) {
            this(session, object, types, false);
        }
    }

    /** Returns all attributes that are not key material, as the session sees them. */
    record GetPublicAttributes(SessionHandle session, ObjectHandle object) implements HsmRequest<Attributes> {}

    /**
     * Returns one page of the matching objects that the session can see.
     *
     * @param after {@link FoundObjects#reached} of the previous page, or {@link FoundObjects#START} for the first
     * @param limit the maximum number of handles, at least 1
     */
    record FindObjects(SessionHandle session, Template wanted, ObjectHandle after, int limit)
            implements HsmRequest<FoundObjects> {
        @Override
        public void close() {
            wanted.close();
        }
    }

    /**
     * Restores the changes that an earlier node acknowledged but did not commit. Returns the receipts that the client
     * may drop, for each session named. Forged and void receipts are ignored. Idempotent.
     *
     * @param receipts at most {@link SessionLimits#MAX_PRESENTED_RECEIPTS}; of each session, none that is older than
     *     one presented before
     */
    record PresentReceipts(List<Receipt> receipts) implements HsmRequest<PresentedReceipts> {}

    // Key management

    record GenerateKey(KeyScope scope, Mechanism mechanism, Template template, Optional<KeyCreation> creation)
            implements HsmRequest<ObjectHandle>, Creating<ObjectHandle> {
        public GenerateKey(KeyScope scope, Mechanism mechanism, Template template) {
            this(scope, mechanism, template, Optional.empty());
        }

        public GenerateKey(SessionHandle session, Mechanism mechanism, Template template) {
            this(KeyScope.of(session), mechanism, template);
        }

        @Override
        public GenerateKey asKey(KeyCreation given) {
            return new GenerateKey(scope, mechanism, template, Optional.of(given));
        }

        @Override
        public void close() {
            template.close();
        }
    }

    /**
     * Derives a secret key from a password. The template gives its type and length. This can take seconds, and stops at
     * the call's deadline.
     */
    record DerivePasswordKey(
            SessionHandle session, MechanismParameters.Password parameters, Secret password, Template template)
            implements HsmRequest<ObjectHandle> {
        @Override
        public void close() {
            password.close();
            template.close();
        }
    }

    record GenerateKeyPair(
            KeyScope scope,
            Mechanism mechanism,
            Template publicTemplate,
            Template privateTemplate,
            Optional<KeyCreation> creation)
            implements HsmRequest<KeyPairHandles>, Creating<KeyPairHandles> {
        public GenerateKeyPair(
                SessionHandle session, Mechanism mechanism, Template publicTemplate, Template privateTemplate) {
            this(KeyScope.of(session), mechanism, publicTemplate, privateTemplate);
        }

        public GenerateKeyPair(KeyScope scope, Mechanism mechanism, Template publicTemplate, Template privateTemplate) {
            this(scope, mechanism, publicTemplate, privateTemplate, Optional.empty());
        }

        @Override
        public GenerateKeyPair asKey(KeyCreation given) {
            return new GenerateKeyPair(scope, mechanism, publicTemplate, privateTemplate, Optional.of(given));
        }

        @Override
        public void close() {
            publicTemplate.close();
            privateTemplate.close();
        }
    }

    /**
     * Wraps {@code key} with the key of {@code use}. Faults: KEY_UNEXTRACTABLE, KEY_NOT_WRAPPABLE, and the
     * WRAPPING_KEY_ faults for an unsuitable wrapping key.
     */
    record WrapKey(SessionHandle session, OperationSpec use, ObjectHandle key) implements HsmRequest<byte[]>, WithKey {}

    /** Faults: WRAPPED_KEY_INVALID, WRAPPED_KEY_LEN_RANGE and the UNWRAPPING_KEY_ faults. */
    record UnwrapKey(
            SessionHandle session, OperationSpec use, byte[] wrapped, Template template, Optional<KeyCreation> creation)
            implements HsmRequest<ObjectHandle>, WithKey, Creating<ObjectHandle> {
        public UnwrapKey(SessionHandle session, OperationSpec use, byte[] wrapped, Template template) {
            this(session, use, wrapped, template, Optional.empty());
        }

        @Override
        public UnwrapKey asKey(KeyCreation given) {
            return new UnwrapKey(session, use, wrapped, template, Optional.of(given));
        }

        @Override
        public void close() {
            template.close();
        }
    }

    /**
     * Derives a secret key (with CKM_HKDF_DATA, a data object) from the key of {@code use} and any keys that its
     * parameters name.
     */
    record DeriveKey(SessionHandle session, OperationSpec use, Template template, Optional<KeyCreation> creation)
            implements HsmRequest<ObjectHandle>, WithKey, Creating<ObjectHandle> {
        public DeriveKey(SessionHandle session, OperationSpec use, Template template) {
            this(session, use, template, Optional.empty());
        }

        @Override
        public DeriveKey asKey(KeyCreation given) {
            return new DeriveKey(session, use, template, Optional.of(given));
        }

        @Override
        public void close() {
            template.close();
        }
    }

    /** Runs a TLS 1.2 derivation that returns several keys or extra output. A retry returns the same keys. */
    record DeriveTlsKeys(SessionHandle session, OperationSpec use, Template template)
            implements HsmRequest<TlsKeys>, WithKey {
        @Override
        public void close() {
            template.close();
        }
    }

    /**
     * Creates a secret key and encapsulates it for the public key of {@code use}. A retry returns the first ciphertext.
     */
    record EncapsulateKey(SessionHandle session, OperationSpec use, Template template)
            implements HsmRequest<EncapsulatedKey>, WithKey {
        @Override
        public void close() {
            template.close();
        }
    }

    /** Faults: WRAPPED_KEY_LEN_RANGE and the UNWRAPPING_KEY_ faults. */
    record DecapsulateKey(SessionHandle session, OperationSpec use, byte[] ciphertext, Template template)
            implements HsmRequest<ObjectHandle>, WithKey {
        @Override
        public void close() {
            template.close();
        }
    }

    // Approvals

    /**
     * Asks approvers for a temporary right on a secret or private token key. The application must be allowed to ask.
     *
     * @param application named by an operator; empty if an application asks for itself
     */
    record RequestAccess(SessionHandle session, ObjectHandle key, Optional<String> application, AccessTerms terms)
            implements HsmRequest<AccessStatus> {}

    /**
     * Empty unless the request is for the calling application.
     *
     * @param waits whether to wait, for half of the call's time, while the request is pending
     */
    record GetAccessStatus(SessionHandle session, String id, boolean waits)
            implements HsmRequest<Optional<AccessStatus>> {}

    // Single-part operations

    record Sign(SessionHandle session, OperationSpec use, Slice data) implements HsmRequest<byte[]>, WithKey {}

    record Verify(SessionHandle session, OperationSpec use, Slice data, byte[] signature)
            implements HsmRequest<Unit>, WithKey {}

    /** Returns a signature that contains the data. */
    record SignRecover(SessionHandle session, OperationSpec use, Slice data) implements HsmRequest<byte[]>, WithKey {}

    /** Returns the data that a signature contains. */
    record VerifyRecover(SessionHandle session, OperationSpec use, Slice signature)
            implements HsmRequest<byte[]>, WithKey {}

    record Encrypt(SessionHandle session, OperationSpec use, Slice data) implements HsmRequest<byte[]>, WithKey {}

    record Decrypt(SessionHandle session, OperationSpec use, Slice data) implements HsmRequest<byte[]>, WithKey {}

    record Digest(SessionHandle session, Mechanism mechanism, Slice data) implements HsmRequest<byte[]> {}

    /** Returns {@code length} random bytes, at most 64 KiB. */
    record GenerateRandom(SessionHandle session, int length) implements HsmRequest<byte[]> {}

    // Multi-part operations

    /**
     * Starts a multi-part operation under a number that the client chose. The operation exists only on this node and
     * ends with the session.
     */
    record BeginOperation(
            SessionHandle session,
            long operationNumber,
            Operation operation,
            OperationSpec use,
            CipherExchange exchange)
            implements HsmRequest<Unit>, WithKey {
        public BeginOperation(SessionHandle session, long operationNumber, Operation operation, OperationSpec use) {
            this(session, operationNumber, operation, use, CipherExchange.UNBOUNDED);
        }
    }

    record UpdateOperation(SessionHandle session, long operationNumber, Slice data)
            implements HsmRequest<byte[]>, Continuing {}

    /**
     * Adds the value of a secret key to a digest. Faults: KEY_TYPE_INCONSISTENT for other objects, and KEY_SIZE_RANGE
     * if the value is unreadable and so short that its digest would reveal it.
     */
    record DigestKey(SessionHandle session, long operationNumber, ObjectHandle key)
            implements HsmRequest<Unit>, Continuing {}

    /** Finishes an operation that returns bytes. The operation ends even if the request is refused. */
    record FinishOperation(SessionHandle session, long operationNumber) implements HsmRequest<byte[]>, Continuing {}

    record FinishVerify(SessionHandle session, long operationNumber, byte[] signature)
            implements HsmRequest<Unit>, Continuing {}

    record CancelOperation(SessionHandle session, long operationNumber) implements HsmRequest<Unit> {}
}
