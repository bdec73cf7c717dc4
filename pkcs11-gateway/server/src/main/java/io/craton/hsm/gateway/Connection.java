package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.Admission;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.auth.application.ClientIdentity;
import io.craton.hsm.auth.application.Quota;
import io.craton.hsm.auth.application.RefusedClient;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.RetryMark;
import io.craton.hsm.core.hsm.StageClock;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.gateway.request.RequestContent;
import io.craton.hsm.gateway.request.WireResult;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Frames;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.RequestHeader;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireReader;
import io.craton.hsm.gateway.wire.WireWriter;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection. A single thread serves it from the handshake on, reading and answering one frame at a time.
 * Other threads may only read its phase and close it.
 */
final class Connection implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** Caps the deadline that a client may request. Generating the largest keys takes minutes on a busy node. */
    private static final long MAX_DEADLINE_MILLIS = 600_000;

    /** A reply buffer that has grown beyond this size is discarded after use. Only the excess is charged. */
    private static final int KEPT_REPLY_BYTES = 64 * 1024;

    private final ClientConnection client;
    private final ByteChannel channel;
    private final GatewayService service;
    private final ConnectionLog log;

    private final ConnectionPermit permit;

    private final Progress progress = new Progress();
    private final WireReader in = new WireReader();
    private WireWriter out = new WireWriter();
    private volatile @Nullable ApplicationId application;

    /** Set once the application is admitted. */
    private @Nullable AdmittedClient admitted;

    /** The application's move count when it connected; see {@link Call#moves}. */
    private long moves;

    /** The version of the gateway list that the client has. */
    private long gatewaysVersion;

    private volatile @Nullable Thread thread;

    Connection(ClientConnection client, GatewayService service, ConnectionPermit permit) {
        this.client = client;
        this.channel = client.channel();
        this.service = service;
        this.log = new ConnectionLog(client, service);
        this.permit = permit;
    }

    @Override
    public void run() {
        thread = Thread.currentThread();
        try (channel;
                Arena arena = Arena.ofConfined()) {
            FrameReader frames =
                    new FrameReader(channel, progress, service.settings().maxFrameBytes(), arena);
            FrameSender sender = new FrameSender(channel, arena);
            try {
                serve(frames, sender);
            } finally {
                frames.wipe();
                out.wipe();
            }
        } catch (ClosedChannelException e) {
            LOG.trace("connection closed by this node", e);
        } catch (SSLException e) {
            service.counters().handshakesRefused.increment();
            service.refusedHandshakes().note("the gateway's port", client.origin(), e);
        } catch (IOException e) {
            LOG.debug("connection lost: {}", e.getMessage());
        } catch (RuntimeException e) {
            service.counters().connectionsFailed.increment();
            LOG.error("a connection failed", e);
        } finally {
            if (admitted != null) {
                service.quotas().disconnect(admitted.quota());
            }
            service.left(this, application);
            log.closed();
        }
    }

    private void serve(FrameReader frames, FrameSender sender) throws IOException {
        boolean isProbe = !arrived(frames);
        if (isProbe && service.settings().isCutOff().getAsBoolean()) {
            client.reportCutOff();
        }
        boolean open = !isProbe && handshake(frames, sender);
        Optional<BusyPoll> spin = client.spin();
        while (open && arrived(frames)) {
            open = answer(frames, sender);
            if (open && spin.isPresent()) {
                progress.enter(Progress.Phase.IDLE);
                spin.get().await();
            }
        }
    }

    /** Waits for a frame. Returns false if the connection must end. */
    private boolean arrived(FrameReader frames) throws IOException {
        try {
            return switch (frames.next()) {
                case FRAME -> true;
                case END -> false;
                case TRUNCATED -> {
                    service.counters().framesTruncated.increment();
                    yield false;
                }
            };
        } catch (MalformedFrameException e) {
            service.counters().framesOversize.increment();
            LOG.debug("connection closed: {}", e.getMessage());
            return false;
        }
    }

    private boolean handshake(FrameReader frames, FrameSender sender) throws IOException {
        try {
            in.reset(frames.frame(), 0, frames.length());
            RequestHeader header = RequestHeader.read(in);
            if (header.type() != Wire.TYPE_HANDSHAKE || header.sequence() != 0) {
                throw new MalformedFrameException("the first frame is not a handshake");
            }
            Request.Handshake handshake = (Request.Handshake) Request.decode(header.type(), in);
            moves = handshake.moves();
            gatewaysVersion = handshake.gateways();
            return finishHandshake(header, handshake(handshake, frames), handshake.processId(), sender);
        } catch (MalformedFrameException e) {
            service.counters().handshakesRefused.increment();
            LOG.debug("handshake refused: {}", e.getMessage());
            return false;
        } finally {
            frames.done();
        }
    }

    private HandshakeHandler.Result handshake(Request.Handshake handshake, FrameReader frames) throws IOException {
        ClientIdentity identity = client.identity();
        if (mustReconnect() || !service.isListUsable(client)) {
            return new HandshakeHandler.Result.Refusal(Ckr.DEVICE_ERROR, ReplyHeader.RETRY);
        }
        AllowList list = service.settings().admission().list();
        return switch (list.admit(identity, ApplicationInterface.PKCS11)) {
            case AllowList.Rejection(Optional<String> name, String reason, boolean _) -> {
                service.refusals().log(client.description(), reason);
                reportRejected(new RefusedClient(client.origin(), name, identity.credential(), reason));
                yield new HandshakeHandler.Result.Refusal(Ckr.ACTION_PROHIBITED);
            }
            case Admission _
            when service.settings().approvedMode() && handshake.integrityChecked() != 1 -> {
                service.refusals()
                        .log(client.description(), "approved mode requires a client library with its .hmac file");
                yield new HandshakeHandler.Result.Refusal(Ckr.FIPS_SELF_TEST_FAILED);
            }
            case Admission _
            when !permit.identified() -> {
                service.counters().connectionsRefused.increment();
                yield new HandshakeHandler.Result.Refusal(Ckr.TOKEN_RESOURCE_EXCEEDED, ReplyHeader.RETRY);
            }
            case Admission admission -> {
                Optional<Quota> quota = service.quotas()
                        .connect(admission.peer(), admission.application().limits());
                if (quota.isEmpty()) {
                    service.refusals().log(client.description(), "its limit of connections is reached");
                    yield new HandshakeHandler.Result.Refusal(Ckr.TOKEN_RESOURCE_EXCEEDED, ReplyHeader.RETRY);
                }
                admitted = new AdmittedClient(identity, quota.get(), list, admission);
                frames.chargeTo(quota.get());
                service.settings().admission().inUse(identity, TimeOfDay.CLOCK);
                yield service.handshake(handshake, admission);
            }
        };
    }

    /** The audit log takes the name of the interface from the trace. */
    private void reportRejected(RefusedClient refused) {
        new RequestTrace(ApplicationInterface.PKCS11.text()).during(() -> {
            service.settings().admission().rejected(refused);
            return refused;
        });
    }

    private boolean finishHandshake(
            RequestHeader header, HandshakeHandler.Result result, long process, FrameSender sender) throws IOException {
        return switch (result) {
            case HandshakeHandler.Result.Accepted(ApplicationId peer, var reply) -> {
                application = peer;
                log.admitted(admitted().principal().caller());
                long presence = service.applications()
                        .connected(
                                peer, admitted().quota().owner(), admitted().identity(), () -> client.mayRun(process));
                send(header, new WireResult(Ckr.OK, 0, reply.apply(presence)), sender);
                progress.handshakeDone();
                yield true;
            }
            case HandshakeHandler.Result.Refusal(long code, int flags) -> {
                service.counters().handshakesRefused.increment();
                log.refused(code);
                send(header, new WireResult(code, flags, 0, null), sender);
                yield false;
            }
        };
    }

    /** Answers one request; false when the connection must end. */
    private boolean answer(FrameReader frames, FrameSender sender) throws IOException {
        progress.enter(Progress.Phase.WORKING);
        try {
            in.reset(frames.frame(), 0, frames.length());
            RequestHeader header = RequestHeader.read(in);
            if (!Wire.hasMessage(header.type())) {
                // A newer client. A disconnect would make it count this node as failed, and then every other node.
                service.counters().framesUnknown.increment();
                send(header, new WireResult(Ckr.FUNCTION_NOT_SUPPORTED, 0, null), sender);
                return true;
            }
            if (frames.isOverQuota()) {
                send(header, service.refused(admitted().quota(), Ckr.DEVICE_MEMORY, "request memory"), sender);
                return true;
            }
            Optional<Request> decoded = decode(header);
            StageClock.pass(StageClock.Stage.DECODED);
            if (decoded.isEmpty()) {
                send(header, new WireResult(Ckr.ARGUMENTS_BAD, 0, null), sender);
                return true;
            }
            Request request = decoded.get();
            if (service.isClosing() || mustReconnect()) {
                send(header, GatewayService.RETRY, sender);
                return false;
            }
            boolean isUsable = request instanceof Request.Goodbye || service.isListUsable(client);
            if (!admitted().isStillAdmitted(service.settings().admission().list())) {
                service.end(Objects.requireNonNull(application));
                return false;
            }
            encodeReply(header, request, isUsable, frames);
            if (mustReconnect()) {
                // The majority returned during the request, so the reply may come from a private key.
                out.wipe();
                send(header, GatewayService.RETRY, sender);
                return false;
            }
            flush(sender);
            service.counters().requests.increment();
            return true;
        } catch (MalformedFrameException e) {
            service.counters().framesMalformed.increment();
            LOG.debug("connection closed: {}", e.getMessage());
            return false;
        } finally {
            frames.done();
        }
    }

    private boolean mustReconnect() {
        return service.mustCheckAgain(client.isProvisional());
    }

    /** Leaves only the encoded reply in memory, because the client may take long to read it. */
    private void encodeReply(RequestHeader header, Request request, boolean isUsable, FrameReader frames)
            throws IOException {
        WireResult answer = isUsable ? service.forClient(answer(header, request)) : GatewayService.RETRY;
        log.answered(request, answer);
        encode(header, answer);
        if (!frames.reserveReply(out.length() - KEPT_REPLY_BYTES)) {
            out.wipe();
            out = new WireWriter();
            encode(header, service.refused(admitted().quota(), Ckr.DEVICE_MEMORY, "request memory"));
        }
    }

    /**
     * Returns empty if the frame is complete but its body is malformed. The client gets an error reply, because after a
     * disconnect it would resend the request to another node.
     */
    private Optional<Request> decode(RequestHeader header) {
        try {
            return Optional.of(Request.decode(header.type(), in));
        } catch (MalformedFrameException e) {
            service.counters().framesMalformed.increment();
            LOG.debug("malformed request of type {}: {}", header.type(), e.getMessage());
            return Optional.empty();
        }
    }

    private WireResult answer(RequestHeader header, Request request) throws MalformedFrameException {
        ApplicationId peer = application;
        if (peer == null) {
            throw new IllegalStateException("a request before the handshake");
        }
        if (request instanceof Request.Goodbye) {
            return service.goodbye(peer);
        }
        if (request instanceof Request.Gateways) {
            Reply.Gateways gateways = service.gateways().known();
            gatewaysVersion = gateways.version();
            return new WireResult(Ckr.OK, 0, gateways);
        }
        if (header.sequence() < 1 || header.oldestUnanswered() < 0 || header.oldestUnanswered() > header.sequence()) {
            throw new MalformedFrameException("request numbers out of order");
        }
        long waitMillis = Math.min(header.deadlineMillis(), MAX_DEADLINE_MILLIS);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        Call call = new Call(
                admitted().principal(),
                peer,
                header.sequence(),
                header.oldestUnanswered(),
                deadline,
                moves,
                RequestContent.of(request),
                new RetryMark());
        if ((header.flags() & RequestHeader.RECEIPT) != 0) {
            call.receipts().accept();
        }
        return request instanceof Request.OpenSession
                ? service.openSession(
                        admitted().quota(),
                        call.request(),
                        () -> service.dispatcher().answer(call, request))
                : service.dispatcher().answer(call, request);
    }

    private AdmittedClient admitted() {
        AdmittedClient own = admitted;
        if (own == null) {
            throw new IllegalStateException("a request before the handshake");
        }
        return own;
    }

    private void send(RequestHeader to, WireResult answer, FrameSender sender) throws IOException {
        encode(to, answer);
        flush(sender);
    }

    private void encode(RequestHeader to, WireResult answer) {
        progress.enter(Progress.Phase.WRITING);
        StageClock.pass(StageClock.Stage.ANSWERED);
        try {
            Reason rule = answer.rule();
            if (rule == null) {
                Frames.write(out, replyHeader(to, answer), answer.receipts(), answer.body());
            } else {
                Frames.writeRejection(out, replyHeader(to, answer), rule.wireName());
            }
        } catch (IllegalArgumentException tooLong) {
            // The reply exceeds a protocol limit. This is our bug, not the client's.
            LOG.error("a reply of type {} cannot be sent", to.type(), tooLong);
            service.counters().requestsFailed.increment();
            out.wipe();
            WireResult refusal = new WireResult(Ckr.DEVICE_ERROR, 0, null);
            Frames.write(out, replyHeader(to, refusal), null);
        } finally {
            answer.wipe();
        }
        StageClock.pass(StageClock.Stage.ENCODED);
    }

    private void flush(FrameSender sender) throws IOException {
        sender.send(out);
        StageClock.pass(StageClock.Stage.SENT);
        if (out.array().length > KEPT_REPLY_BYTES) {
            out = new WireWriter();
        }
    }

    private ReplyHeader replyHeader(RequestHeader to, WireResult answer) {
        int changed = service.gateways().hasChangedSince(gatewaysVersion) ? ReplyHeader.GATEWAYS : 0;
        return new ReplyHeader(to.type(), answer.flags() | changed, to.sequence(), answer.code(), answer.stamp());
    }

    boolean belongsTo(Set<ApplicationId> processes) {
        return processes.contains(application);
    }

    ConnectionPermit permit() {
        return permit;
    }

    Progress progress() {
        return progress;
    }

    /** Whether a request is being answered, so that closing now would lose its reply. */
    boolean isBusy() {
        return switch (progress.phase()) {
            case WORKING, WRITING -> true;
            case HANDSHAKE, IDLE, READING -> false;
        };
    }

    /** Closes the connection from another thread and interrupts its wait for the service. */
    void cut() {
        close();
        Thread serving = thread;
        if (serving != null) {
            serving.interrupt();
        }
    }

    /** Closes the connection from another thread. A request that the service is executing still completes. */
    void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("closing a connection failed: {}", e.getMessage());
        }
    }
}
