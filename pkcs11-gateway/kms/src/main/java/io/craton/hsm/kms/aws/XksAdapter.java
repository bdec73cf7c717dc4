package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.exchange.SessionKeys;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Version 1 of the proxy API through which AWS KMS uses an external key store (docs/reference/aws-api.md). */
public final class XksAdapter implements KmsAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(XksAdapter.class);
    private static final String ROOT = "/kms/xks/";
    private static final Pattern PATH = Pattern.compile("(?:/(?<token>[\\w-]+))??" + ROOT
            + "v1/(?:health|keys/(?<key>[\\w.-]{1,128})/(?<operation>metadata|encrypt|decrypt))");
    private static final String PRODUCT = "Craton HSM";
    private static final int MAX_MESSAGE_CHARS = 511;

    /** It decides nothing, so AWS may add fields. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record RequestMetadata(
            @Required String kmsRequestId,
            @Required String kmsOperation,
            @Nullable String awsPrincipalArn) {}

    interface XksRequest {
        RequestMetadata requestMetadata();
    }

    private record Query(@Required RequestMetadata requestMetadata) implements XksRequest {}

    private record Health(
            int xksProxyFleetSize,
            String xksProxyVendor,
            String xksProxyModel,
            String ekmVendor,
            List<Member> ekmFleetDetails) {}

    private record Member(String id, String model, String healthStatus) {}

    private record ErrorBody(String errorName, String errorMessage) {}

    private final KmsAccess access;
    private final KmsNode node;

    public XksAdapter(KmsAccess access, KmsNode node) {
        this.access = access;
        this.node = node;
    }

    @Override
    public String protocol() {
        return "xks";
    }

    @Override
    public ApplicationInterface served() {
        return ApplicationInterface.AWS_XKS;
    }

    @Override
    public boolean serves(KmsRequest request) {
        String path = request.path();
        return path.startsWith(ROOT) || path.startsWith(ROOT, path.indexOf('/', 1));
    }

    @Override
    public KmsResponse handle(KmsRequest request) {
        try {
            Matcher path = PATH.matcher(request.path());
            if (!path.matches()) {
                throw AwsError.UNKNOWN_OPERATION.because("There is no such path in version 1 of the XKS proxy API.");
            }
            if (!request.method().equals("POST")) {
                return new KmsResponse(405, Map.of("allow", "POST"), new byte[0], Map.of());
            }
            RequestTrace.noteCall(Objects.requireNonNullElse(path.group("operation"), "health"));
            try (AwsCall call = new AwsCall(keys(request, Objects.requireNonNullElse(path.group("token"), "")))) {
                return KmsResponse.json(200, Json.write(answer(call, request, path)));
            }
        } catch (AwsError.Raised raised) {
            RequestTrace.noteFailure(raised.error.name());
            return error(raised);
        }
    }

    private KeyService keys(KmsRequest request, String token) {
        SignatureV4 signature = SignatureV4.of(request, "kms-xks-proxy", access.now());
        var application = access.authenticate(served(), request, signature.proof());
        try {
            return access.keysOrDefault(request, application, token);
        } catch (Refusal refusal) {
            throw refusal.kind() == ProblemKind.NOT_FOUND
                    ? AwsError.UNKNOWN_OPERATION.because(
                            "The path must begin with the label of a token that the application has a grant for.")
                    : refusal;
        }
    }

    private Object answer(AwsCall call, KmsRequest request, Matcher path) {
        String key = path.group("key");
        return switch (path.group("operation")) {
            case "encrypt" -> XksKeys.encrypt(call, key, read(request, XksKeys.Encrypt.class));
            case "decrypt" -> XksKeys.decrypt(call, key, read(request, XksKeys.Decrypt.class));
            case null, default -> {
                read(request, Query.class);
                yield key == null ? health(call) : XksKeys.metadata(call, key);
            }
        };
    }

    private static <R extends XksRequest> R read(KmsRequest request, Class<R> type) {
        R body = Json.read(request.body(), type);
        if (LOG.isDebugEnabled()) {
            RequestMetadata about = body.requestMetadata();
            LOG.debug(
                    "{} for the KMS request {} ({}) of {}",
                    request.path(),
                    Printable.shortened(about.kmsRequestId()),
                    Printable.shortened(about.kmsOperation()),
                    Printable.shortened(Objects.requireNonNullElse(about.awsPrincipalArn(), "AWS")));
        }
        return body;
    }

    /** A node reports only itself, because it has tested no other. */
    private Health health(AwsCall call) {
        new SessionKeys(call.keys()).testEncryption();
        String model = PRODUCT + " " + node.version();
        Member self = new Member(node.name(), model, node.isServing().getAsBoolean() ? "ACTIVE" : "DEGRADED");
        return new Health(1, PRODUCT, model, PRODUCT, List.of(self));
    }

    @Override
    public KmsResponse refused(KmsRequest request, Refusal refusal) {
        return error(AwsError.of(refusal));
    }

    private static KmsResponse error(AwsError.Raised raised) {
        String message = raised.text
                .substring(0, Math.min(raised.text.length(), MAX_MESSAGE_CHARS))
                .replaceAll("[^ -~]", "?");
        return KmsResponse.json(raised.error.inXks.status, Json.write(new ErrorBody(raised.error.inXks.type, message)));
    }
}
