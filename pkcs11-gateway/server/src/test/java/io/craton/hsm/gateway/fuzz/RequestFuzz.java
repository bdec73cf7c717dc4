package io.craton.hsm.gateway.fuzz;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.gateway.InterceptedHsm;
import io.craton.hsm.gateway.request.RequestDispatcher;
import io.craton.hsm.gateway.request.WireResult;
import io.craton.hsm.gateway.wire.Frames;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireReader;
import io.craton.hsm.gateway.wire.WireWriter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Decodes, executes and answers arbitrary requests on one connection. An input is a sequence of type (one byte), length
 * (two bytes) and body. No request may make the gateway fail or leave a secret open.
 */
public final class RequestFuzz {

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

    private RequestFuzz() {}

    /** Jazzer calls this once, so that starting the node does not count towards the time limit of the first input. */
    public static void fuzzerInitialize() {
        InMemoryNode.withDemoToken();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        InterceptedHsm hsm = InterceptedHsm.withDemoToken();
        hsm.interceptor = new StableHandles();
        ApplicationId application =
                hsm.admit(new Peer.Named("app-1000", "user 1000")).application();
        LongAdder failures = new LongAdder();
        try {
            answerAll(new RequestDispatcher(hsm, new LongAdder(), failures), application, input);
        } catch (MalformedFrameException e) {
            // the connection is closed
        }
        hsm.applicationEnded(application);
        if (failures.sum() > 0 || hsm.openSecrets() > 0) {
            throw new AssertionError(failures + " requests failed, " + hsm.openSecrets() + " secrets are open");
        }
    }

    private static void answerAll(RequestDispatcher dispatcher, ApplicationId application, byte[] input)
            throws MalformedFrameException {
        WireReader in = new WireReader(input, 0, input.length);
        for (long sequence = 1; in.remaining() > 0; sequence++) {
            int type = in.u8();
            int length = Math.min(in.u16(), in.remaining());
            int at = input.length - in.remaining();
            if (Wire.hasMessage(type)) {
                answer(dispatcher, application, sequence, Request.decode(type, new WireReader(input, at, length)));
            }
            in.reset(input, at + length, input.length - at - length);
        }
    }

    private static void answer(
            RequestDispatcher dispatcher, ApplicationId application, long sequence, Request request) {
        Call call = new Call(
                Principal.application("test", AccessPolicy.UNRESTRICTED),
                application,
                sequence,
                sequence,
                System.nanoTime() + PATIENCE_NANOS,
                0);
        call.receipts().accept();
        WireResult answer = dispatcher.answer(call, request);
        ReplyHeader header = new ReplyHeader(request.type(), answer.flags(), sequence, answer.code(), answer.stamp());
        Frames.write(new WireWriter(), header, answer.receipts(), answer.body());
        answer.wipe();
    }
}
