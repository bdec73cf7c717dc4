package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.edge.object.KeyEncapsulation;
import io.craton.hsm.actors.edge.object.KeyMaterialFactory;
import io.craton.hsm.actors.edge.object.KeyPairFactory;
import io.craton.hsm.actors.edge.object.KeyRequestHandler;
import io.craton.hsm.actors.edge.object.KeyTransport;
import io.craton.hsm.actors.edge.object.ObjectFactory;
import io.craton.hsm.actors.edge.object.ObjectFinder;
import io.craton.hsm.actors.edge.object.ObjectService;
import io.craton.hsm.actors.edge.object.TlsKeyDerivation;
import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.operation.KeyLoans;
import io.craton.hsm.actors.edge.operation.MultiPartOperations;
import io.craton.hsm.actors.edge.operation.UseApprovals;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.PolicyGate;
import io.craton.hsm.actors.edge.session.ReplicaObjects;
import io.craton.hsm.actors.edge.session.SessionParking;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceHealth;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.ApplicationTicket;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** This node's {@link HsmService}. Delegates each request to the part that handles it. */
final class EdgeService implements HsmService {
    private final CryptoModule crypto;
    private final CryptoDispatcher dispatcher;
    private final Custodians custodians;
    private final ReplicaObjects replica;
    private final KeyMaterialFactory maker;
    private final ClusterKey clusterKey;
    private final SessionRegistry registry;
    private final SessionService sessions;
    private final SessionParking parking;
    private final ObjectService objects;
    private final ObjectFinder finder;
    private final ObjectFactory factory;
    private final KeyPairFactory pairs;
    private final DataPlane data;
    private final MultiPartOperations parts;
    private final KeyTransport transport;
    private final TlsKeyDerivation tls;
    private final KeyEncapsulation encapsulation;
    private final KeyLoans loans;
    private final UseApprovals approvals;
    private final KeyRequestHandler keys;
    private final MemoryBudget requests;
    private final int slots;
    private final BooleanSupplier isOperational;

    EdgeService(
            CryptoModule crypto,
            CryptoDispatcher dispatcher,
            Custodians custodians,
            ReplicaObjects replica,
            KeyMaterialFactory maker,
            ClusterKey clusterKey,
            SessionRegistry registry,
            SessionService sessions,
            SessionParking parking,
            ObjectService objects,
            ObjectFinder finder,
            ObjectFactory factory,
            KeyPairFactory pairs,
            DataPlane data,
            MultiPartOperations parts,
            KeyTransport transport,
            TlsKeyDerivation tls,
            KeyEncapsulation encapsulation,
            KeyLoans loans,
            UseApprovals approvals,
            KeyRequestHandler keys,
            MemoryBudget requests,
            int slots,
            BooleanSupplier isOperational) {
        this.crypto = crypto;
        this.dispatcher = dispatcher;
        this.custodians = custodians;
        this.replica = replica;
        this.maker = maker;
        this.clusterKey = clusterKey;
        this.registry = registry;
        this.sessions = sessions;
        this.parking = parking;
        this.objects = objects;
        this.finder = finder;
        this.factory = factory;
        this.pairs = pairs;
        this.data = data;
        this.parts = parts;
        this.transport = transport;
        this.tls = tls;
        this.encapsulation = encapsulation;
        this.loans = loans;
        this.approvals = approvals;
        this.keys = keys;
        this.requests = requests;
        this.slots = slots;
        this.isOperational = isOperational;
    }

    @Override
    public boolean isOperational() {
        return isOperational.getAsBoolean();
    }

    @Override
    public boolean isInApprovedMode() {
        return crypto.isInApprovedMode();
    }

    @Override
    public DeviceHealth deviceHealth(DeviceBinding device) {
        return custodians.health(device);
    }

    @Override
    public SecretStore secrets() {
        return crypto.secrets();
    }

    @Override
    public <R> Outcome<R> computeSlowly(Call call, Supplier<R> computation) {
        return dispatcher.onCallerThread(call, Pace.SLOW, () -> Outcome.done(computation.get()));
    }

    @Override
    public MemoryBudget requestMemory() {
        return requests;
    }

    @Override
    public Outcome<List<ServedMechanism>> mechanisms(Call call, SlotId slot) {
        PolicyGate policies = sessions.policies();
        if (!registry.residencies().sessionsOf(call.application(), slot).isEmpty()) {
            return mechanisms(registry.token(slot).device(), Fault.DEVICE_ERROR)
                    .flatMap(it -> policies.offered(call, slot, it));
        }
        Outcome<TokenView> view = sessions.view(call, slot);
        if (view.isRefused(Fault.NO_MAJORITY)) {
            // If this node does not know the device, the refusal sends the client to another node.
            return replica.deviceOf(call, slot)
                    .flatMap(it -> mechanisms(it, Fault.NO_MAJORITY))
                    .map(it -> policies.offered(TokenPolicy.DEFAULT, it));
        }
        return view.flatMap(token ->
                mechanisms(token.device(), Fault.DEVICE_ERROR).map(it -> policies.offered(token.policy(), it)));
    }

    private Outcome<List<ServedMechanism>> mechanisms(Optional<DeviceBinding> device, Fault ifUnknown) {
        List<ServedMechanism> known = custodians.mechanisms(device);
        return known.isEmpty() ? Outcome.refused(ifUnknown) : Outcome.done(known);
    }

    @Override
    public int slots() {
        return slots;
    }

    @Override
    public long stamp(ApplicationId application, SlotId slot) {
        return registry.isKnownSlot(slot) ? registry.token(slot).stampFor(application) : 0;
    }

    @Override
    public boolean isLoggedIn(ApplicationId application, SlotId slot) {
        return registry.isKnownSlot(slot) && registry.token(slot).isUserUnderLease(application);
    }

    @Override
    public Optional<KeyQuestion.Answer> cachedAnswer(
            ApplicationId application, SlotId slot, KeyQuestion question, AccessPolicy policy) {
        return registry.isKnownSlot(slot)
                ? Optional.ofNullable(registry.token(slot).cachedAnswer(application, question, policy))
                : Optional.empty();
    }

    @Override
    public boolean hasSameToken(SlotId slot, long stamp) {
        return registry.isKnownSlot(slot) && registry.token(slot).isSameTokenAsAt(stamp);
    }

    @Override
    public int sessions(Set<ApplicationId> applications, Set<RequestId> excluded) {
        return registry.residencies().count(applications, excluded);
    }

    @Override
    @SuppressWarnings("unchecked") // Java cannot infer R from the case of a switch.
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        Outcome<?> outcome = Outcome.refused(Fault.DEVICE_ERROR);
        try (request) {
            outcome = execute(call, request);
            return (Outcome<R>) outcome;
        } finally {
            maker.ended(call, outcome);
        }
    }

    /** Each case must return the result type of its request. Cases are tested in order, so frequent ones come first. */
    private Outcome<?> execute(Call call, HsmRequest<?> request) {
        return switch (request) {
            case HsmRequest.Sign r -> sign(call, r.session(), r.use(), r.data());
            case HsmRequest.Verify r -> verify(call, r.session(), r.use(), r.data(), r.signature());
            case HsmRequest.Encrypt r -> encrypt(call, r.session(), r.use(), r.data());
            case HsmRequest.Decrypt r -> decrypt(call, r.session(), r.use(), r.data());
            case HsmRequest.SignRecover r -> signRecover(call, r.session(), r.use(), r.data());
            case HsmRequest.VerifyRecover r -> verifyRecover(call, r.session(), r.use(), r.signature());
            case HsmRequest.Digest r -> data.digest(call, r.session(), r.mechanism(), r.data());
            case HsmRequest.GenerateRandom r -> data.random(call, r.session(), r.length());

            case HsmRequest.BeginOperation r ->
                parts.begin(call, r.session(), r.operationNumber(), r.operation(), r.use(), r.exchange());
            case HsmRequest.UpdateOperation r -> parts.update(call, r.session(), r.operationNumber(), r.data());
            case HsmRequest.DigestKey r -> parts.digestKey(call, r.session(), r.operationNumber(), r.key());
            case HsmRequest.FinishOperation r ->
                parts.end(call, r.session(), r.operationNumber(), PartialOperation::finish);
            case HsmRequest.FinishVerify r ->
                parts.end(call, r.session(), r.operationNumber(), operation -> operation.finishVerify(r.signature()));
            case HsmRequest.CancelOperation r -> parts.cancel(call, r.session(), r.operationNumber());

            case HsmRequest.ListTokens _ -> sessions.views(call);
            case HsmRequest.GetToken r -> sessions.view(call, r.slot());
            case HsmRequest.InitToken r -> sessions.initToken(call, r.slot(), r.soPin(), r.label());
            case HsmRequest.InitPin r -> sessions.initPin(call, r.session(), r.pin());
            case HsmRequest.SetPin r -> sessions.setPin(call, r.session(), r.oldPin(), r.newPin());

            case HsmRequest.OpenSession r -> sessions.open(call, r.slot(), r.readWrite());
            case HsmRequest.CloseSession r -> sessions.close(call, r.session());
            case HsmRequest.ParkSession r -> Outcome.done(parking.park(call, r.session()));
            case HsmRequest.ResumeSession r -> Outcome.done(parking.resume(call, r.session()));
            case HsmRequest.CloseAllSessions r -> sessions.closeAll(call, r.slot());
            case HsmRequest.GetSession r -> sessions.info(call, r.session());
            case HsmRequest.Login r -> sessions.login(call, r.session(), r.role(), r.pin());
            case HsmRequest.LoginWithoutPin r -> sessions.loginWithoutPin(call, r.session());
            case HsmRequest.LoginForUse r -> loginForUse(call, r);
            case HsmRequest.Logout r -> logout(call, r.session());

            case HsmRequest.CreateObject r -> factory.create(call, r);
            case HsmRequest.CreateObjects r -> factory.createAll(call, r);
            case HsmRequest.CheckObject r -> factory.check(call, r.scope(), r.template());
            case HsmRequest.CopyObject r -> factory.copy(call, r.session(), r.source(), r.changes());
            case HsmRequest.DestroyObject r -> objects.destroy(call, r.session(), r.object());
            case HsmRequest.SetAttributes r -> setAttributes(call, r.session(), r.object(), r.changes());
            case HsmRequest.GetAttributes r -> objects.attributes(call, r.session(), r.object(), r.types());
            case HsmRequest.GetPublicAttributes r -> objects.publicAttributes(call, r.session(), r.object());
            case HsmRequest.FindObjects r -> finder.find(call, r.session(), r.wanted(), r.after(), r.limit());

            case KeyRequest<?> r -> keys.execute(call, r);
            case HsmRequest.RequestAccess r -> approvals.request(call, r);
            case HsmRequest.GetAccessStatus r -> approvals.status(call, r);
            case HsmRequest.PresentReceipts r -> objects.restore(call, r.receipts());
            case HsmRequest.GenerateKey r -> factory.generateKey(call, r);
            case HsmRequest.DerivePasswordKey r ->
                factory.passwordKey(call, r.session(), r.parameters(), r.password(), r.template());
            case HsmRequest.GenerateKeyPair r -> pairs.generate(call, r);
            case HsmRequest.WrapKey r -> transport.wrap(call, r.session(), r.use(), r.key());
            case HsmRequest.UnwrapKey r -> transport.unwrap(call, r);
            case HsmRequest.DeriveKey r -> transport.derive(call, r);
            case HsmRequest.DeriveTlsKeys r -> tls.derive(call, r.session(), r.use(), r.template());
            case HsmRequest.EncapsulateKey r -> encapsulation.encapsulate(call, r.session(), r.use(), r.template());
            case HsmRequest.DecapsulateKey r ->
                encapsulation.decapsulate(call, r.session(), r.use(), r.ciphertext(), r.template());
        };
    }

    private Outcome<Outcome.Unit> loginForUse(Call call, HsmRequest.LoginForUse request) {
        SessionHandle session = request.session();
        Outcome<Outcome.Unit> loggedIn = loans.logIn(call, session, request.key(), request.use(), request.pin());
        // Locking the PIN also ends the login.
        return loggedIn.isRefused(Fault.PIN_LOCKED)
                ? objects.loggedOut(call, session.slot()).flatMap(_ -> loggedIn)
                : loggedIn;
    }

    private Outcome<Outcome.Unit> logout(Call call, SessionHandle session) {
        return sessions.logout(call, session).flatMap(_ -> objects.loggedOut(call, session.slot()));
    }

    private Outcome<Outcome.Unit> setAttributes(
            Call call, SessionHandle session, ObjectHandle object, Template changes) {
        return changes.keyMaterial().isEmpty()
                ? objects.change(call, session, object, changes.attributes())
                : Outcome.refused(Fault.ATTRIBUTE_READ_ONLY);
    }

    private Outcome<byte[]> sign(Call call, SessionHandle session, OperationSpec use, Slice data) {
        return this.data.withKey(
                call,
                session,
                Operation.SIGN,
                use,
                data,
                (key, parameters) -> key.sign(use.mechanism(), parameters, data.array(), data.offset(), data.length()));
    }

    private Outcome<Outcome.Unit> verify(
            Call call, SessionHandle session, OperationSpec use, Slice data, byte[] signature) {
        return this.data.withData(
                call,
                session,
                Operation.VERIFY,
                use,
                0,
                List.of(data, Slice.of(signature)),
                (key, parameters) ->
                        key.verify(use.mechanism(), parameters, data.array(), data.offset(), data.length(), signature));
    }

    private Outcome<byte[]> signRecover(Call call, SessionHandle session, OperationSpec use, Slice data) {
        return this.data.withKey(
                call,
                session,
                Operation.SIGN_RECOVER,
                use,
                data,
                (key, parameters) ->
                        key.signRecoverably(use.mechanism(), parameters, data.array(), data.offset(), data.length()));
    }

    private Outcome<byte[]> verifyRecover(Call call, SessionHandle session, OperationSpec use, Slice signature) {
        return this.data.withData(
                call,
                session,
                Operation.VERIFY_RECOVER,
                use,
                0,
                List.of(signature),
                (key, _) -> key.recover(
                        use.mechanism(), use.parameters(), signature.array(), signature.offset(), signature.length()));
    }

    private Outcome<byte[]> encrypt(Call call, SessionHandle session, OperationSpec use, Slice data) {
        return this.data.withData(
                call,
                session,
                Operation.ENCRYPT,
                use,
                data.length(),
                List.of(data),
                (key, parameters) ->
                        key.encrypt(use.mechanism(), parameters, data.array(), data.offset(), data.length()));
    }

    private Outcome<byte[]> decrypt(Call call, SessionHandle session, OperationSpec use, Slice data) {
        return this.data.withKey(
                call,
                session,
                Operation.DECRYPT,
                use,
                data,
                (key, parameters) ->
                        key.decrypt(use.mechanism(), parameters, data.array(), data.offset(), data.length()));
    }

    @Override
    public ApplicationTicket admit(Peer peer) {
        byte[] id = new byte[ApplicationId.BYTES];
        crypto.random(id);
        peer.owner().value().copyTo(id, 0);
        ApplicationId application = new ApplicationId(Octets.wrap(id));
        registry.residencies().began(application);
        return new ApplicationTicket(
                application, Octets.wrap(clusterKey.authenticate(Purpose.RESUME, identity(application, peer))));
    }

    @Override
    public boolean isGenuine(ApplicationTicket ticket, Peer peer) {
        return clusterKey.verify(
                Purpose.RESUME,
                identity(ticket.application(), peer),
                ticket.proof().toByteArray());
    }

    private static byte[] identity(ApplicationId application, Peer peer) {
        byte[] who = peer.identity();
        byte[] identity = new byte[ApplicationId.BYTES + who.length];
        application.value().copyTo(identity, 0);
        System.arraycopy(who, 0, identity, ApplicationId.BYTES, who.length);
        return identity;
    }

    @Override
    public void applicationGone(ApplicationId application) {
        sessions.gone(application);
    }

    @Override
    public void applicationEnded(ApplicationId application) {
        sessions.ended(application);
    }
}
