package io.craton.hsm.kms;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.kms.KmsAdapter.Conversation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to the first adapter that serves it, and counts the outcomes. Thread-safe. */
final class KmsHandler extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(KmsHandler.class);

    /** Named like the classes of HTTP statuses 2xx, 4xx and 5xx, but also true of gRPC. */
    private static final List<String> OUTCOMES = List.of("ok", "refused", "failed");

    private record Protocol(KmsAdapter adapter, List<LongAdder> outcomes) {
        void count(int status) {
            outcomes.get(Math.clamp(status / 100 - 3, 0, 2)).increment();
        }
    }

    private final KmsNode node;
    private final KmsAccess access;
    private final List<Protocol> protocols;
    private final KmsExchange.Limits limits;

    KmsHandler(KmsNode node, KmsAccess access, List<KmsAdapter> adapters, KmsExchange.Limits limits) {
        this.node = node;
        this.access = access;
        this.protocols = adapters.stream()
                .map(adapter -> new Protocol(
                        adapter,
                        Stream.generate(LongAdder::new).limit(OUTCOMES.size()).toList()))
                .toList();
        this.limits = limits;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {

        try (HttpExchange exchange = new HttpExchange(request, response, limits)) {
            KmsRequest head = exchange.head();
            KmsResponse answer = answer(exchange, head, adapter -> {
                exchange.identifyWith(() -> access.authenticate(adapter.served(), head, adapter.token(head)));
                Optional<Conversation> conversation = adapter.conversation(head);
                return conversation.isPresent()
                        ? converse(exchange, conversation.get())
                        : adapter.handle(head.withBody(exchange.body(() -> adapter.maxBodyBytes(head))));
            });
            exchange.begin(answer);
            exchange.end(answer);
        } catch (IOException e) {
            callback.failed(new Request.Handler.AbortException(e));
            return true;
        }
        callback.succeeded();
        return true;
    }

    /** Reads the rest of a request and has the adapter answer it. */
    interface Work {
        KmsResponse with(KmsAdapter adapter) throws IOException;
    }

    /** The response, or the end of one that the work has begun. */
    KmsResponse answer(KmsExchange exchange, KmsRequest head, Work work) throws IOException {
        for (Protocol protocol : protocols) {
            if (protocol.adapter().serves(head)) {
                return ScopedValue.where(KmsExchange.CURRENT, exchange)
                        .call(() -> answer(exchange, head, work, protocol));
            }
        }
        return own(head);
    }

    private KmsResponse answer(KmsExchange exchange, KmsRequest head, Work work, Protocol protocol) throws IOException {
        KmsAdapter adapter = protocol.adapter();
        IndicatorMark mark = new IndicatorMark();
        try {
            KmsResponse answer = access.answer(adapter, () -> {
                KmsResponse made = mark.collect(() -> work.with(adapter));
                exchange.admitted(made.body());
                return made;
            });
            protocol.count(exchange.report(answer.status()));
            return answer.indicating(mark);
        } catch (RuntimeException e) {
            Refusal refusal = e instanceof Refusal expected ? expected : defect(adapter, e);
            protocol.count(refusal.kind().httpStatus());
            mark.note(false);
            return adapter.refused(head, refusal).indicating(mark);
        }
    }

    private KmsResponse own(KmsRequest head) {
        if (node.isDevelopment() && head.path().equals("/_localstack/health")) {
            // Scripts for LocalStack wait for this.
            return json(200, "services", "{\"kms\": \"running\"}");
        }
        if (!head.path().equals("/healthz")) {
            return json(
                    404,
                    "errors",
                    "[\"There is no such path. The native API is at /kms/v1/, the Vault API at /v1/.\"]");
        }
        return node.isServing().getAsBoolean() ? json(200, "serving", "true") : json(503, "serving", "false");
    }

    private static KmsResponse json(int status, String name, String value) {
        return KmsResponse.json(status, ("{\"" + name + "\":" + value + "}\n").getBytes(StandardCharsets.UTF_8));
    }

    private static KmsResponse converse(HttpExchange exchange, Conversation conversation) throws IOException {
        KmsResponse opening = conversation.opening();
        exchange.begin(opening);
        int maxBytes = KmsRequest.MAX_BODY_BYTES;
        for (byte[] part = exchange.next(maxBytes); part != null; part = exchange.next(maxBytes)) {
            exchange.send(exchange.admitted(conversation.received(part)));
        }
        return opening;
    }

    private static Refusal defect(KmsAdapter adapter, RuntimeException cause) {
        // A parser's message can quote the request, so only the type and the place are logged.
        LOG.error(
                "a request of the protocol {} failed with {} at {}",
                adapter.protocol(),
                cause.getClass().getName(),
                Stream.of(cause.getStackTrace()).limit(12).toList());
        return new Refusal(ProblemKind.DEFECT, "The request failed because of a defect. See the log of the node.");
    }

    /** Answers what is not valid HTTP. Unlike Jetty's own page, it repeats nothing of the request. */
    static boolean malformed(Request request, Response response, Callback callback) {
        KmsResponse answer =
                json(response.getStatus(), "errors", "[\"" + HttpStatus.getMessage(response.getStatus()) + "\"]");
        answer.headers().forEach(response.getHeaders()::put);
        response.write(true, ByteBuffer.wrap(answer.body()), callback);
        return true;
    }

    List<KmsListener.Count> counts() {
        List<KmsListener.Count> counts = new ArrayList<>();
        for (Protocol protocol : protocols) {
            for (int i = 0; i < OUTCOMES.size(); i++) {
                counts.add(new KmsListener.Count(
                        protocol.adapter().protocol(),
                        OUTCOMES.get(i),
                        protocol.outcomes().get(i).sum()));
            }
        }
        return counts;
    }
}
