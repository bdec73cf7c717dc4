package io.craton.hsm.kmip.server;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.util.Arrays;
import java.util.Map;

/**
 * Serves binary KMIP messages from {@code POST /kmip}, {@code POST /kmip/TOKEN} and the KMIP port
 * (docs/reference/kmip.md). Every message is authenticated anew, so a revocation also stops open connections.
 */
public final class KmipAdapter implements KmsAdapter {
    private static final String PATH = "/kmip";
    private static final String CONTENT_TYPE = "application/octet-stream";

    private final KmsAccess access;
    private final Operations operations;

    public KmipAdapter(KmsAccess access, KmsNode node) {
        this.access = access;
        this.operations = new Operations(node);
    }

    @Override
    public String protocol() {
        return "kmip";
    }

    @Override
    public ApplicationInterface served() {
        return ApplicationInterface.KMIP;
    }

    @Override
    public boolean serves(KmsRequest request) {
        return request.path().equals(PATH) || request.path().startsWith(PATH + "/");
    }

    /** A longer message than usual is refused later, unless it only decrypts and verifies. */
    @Override
    public int maxBodyBytes(KmsRequest head) {
        return KmsRequest.MAX_REVERSING_BODY_BYTES;
    }

    @Override
    public KmsResponse handle(KmsRequest request) {
        if (!request.method().equals("POST")) {
            throw new Refusal(ProblemKind.METHOD_NOT_ALLOWED, "Send KMIP messages with POST.");
        }
        // A web page cannot make a browser send this type, with its client certificate, to another origin.
        if (!request.header("content-type").orElse("").equalsIgnoreCase(CONTENT_TYPE)) {
            throw new Refusal(
                    ProblemKind.WRONG_CONTENT_TYPE, "Send TTLV with the header 'Content-Type: " + CONTENT_TYPE + "'.");
        }
        // Short items take more memory than the listener expects of a body.
        int length = request.body().length;
        KmsRequest.reserveResult(length + 2L * Math.min(length, TtlvCodec.MAX_ITEMS * TtlvCodec.HEADER_BYTES));
        try (Response response = new Response(versionOf(request.body()))) {
            try {
                answer(request, TtlvCodec.decode(request.body()), response);
            } catch (KmipError malformed) {
                response.fail(Response.NO_ITEM, ResultReason.INVALID_MESSAGE.because(malformed.text()));
            }
            return http(200, response);
        }
    }

    private void answer(KmsRequest request, Ttlv message, Response response) {
        response.wipeOnClose(message);
        Batch batch = new Batch(message, response);
        try {
            batch.checkOptions();
            if (!batch.onlyReverses()) {
                KmsRequest.requireAtMost(KmsRequest.MAX_BODY_BYTES, request.body().length);
            }
            Authenticated application = access.authenticate(served(), request, request.bearerToken());
            KmipCall call = new KmipCall(
                    response.version(),
                    application,
                    () -> access.keys(request, application, token(request, application, message)));
            batch.run(call, access, operations, request.deadlineNanos());
        } catch (KmipError | Refusal e) {
            batch.refuse(e);
        }
    }

    private String token(KmsRequest request, Authenticated application, Ttlv message) {
        if (request.path().length() > PATH.length() + 1) {
            return KmsRequest.decodePath(request.path().substring(PATH.length() + 1));
        }
        return access.defaultToken(request, application)
                .or(() -> message.get(Tag.REQUEST_HEADER)
                        .find(Tag.AUTHENTICATION)
                        .flatMap(it ->
                                it.get(Tag.CREDENTIAL).get(Tag.CREDENTIAL_VALUE).find(Tag.USERNAME))
                        .map(Ttlv::text))
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_ALLOWED,
                        "The application has grants for no token or for several. Grant one, or send its label"
                                + " as the user name."));
    }

    /** The version is the first item of the first item, so even a damaged message can be answered in it. */
    private static ProtocolVersion versionOf(byte[] message) {
        int start = 2 * TtlvCodec.HEADER_BYTES;
        int end = start + TtlvCodec.size(ProtocolVersion.V1_0.item());
        try {
            return message.length < end
                    ? ProtocolVersion.V1_0
                    : ProtocolVersion.nearest(TtlvCodec.decode(Arrays.copyOfRange(message, start, end)));
        } catch (KmipError _) {
            return ProtocolVersion.V1_0;
        }
    }

    @Override
    public KmsResponse refused(KmsRequest request, Refusal refusal) {
        try (Response response = new Response(versionOf(request.body()))) {
            response.fail(Response.NO_ITEM, refusal);
            return http(refusal.kind().httpStatus(), response);
        }
    }

    private static KmsResponse http(int status, Response response) {
        return new KmsResponse(status, Map.of("content-type", CONTENT_TYPE), response.encoded(), Map.of());
    }
}
