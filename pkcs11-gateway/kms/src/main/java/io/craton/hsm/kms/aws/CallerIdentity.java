package io.craton.hsm.kms.aws;

import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/** The one action of STS, with which programs check their credentials. STS takes forms and answers in XML. */
final class CallerIdentity {
    private static final Set<String> FORMS =
            Set.of("Action=GetCallerIdentity&Version=2011-06-15", "Version=2011-06-15&Action=GetCallerIdentity");

    /** The errors for which STS has other names than KMS. */
    private static final Map<AwsError, String> CODES = Map.of(
            AwsError.UNRECOGNIZED_CLIENT, "InvalidClientTokenId",
            AwsError.INVALID_REQUEST_SIGNATURE, "SignatureDoesNotMatch",
            AwsError.UNKNOWN_OPERATION, "InvalidAction",
            AwsError.VALIDATION, "ValidationError",
            AwsError.INTERNAL, "InternalFailure",
            AwsError.DEPENDENCY_TIMEOUT, "ServiceUnavailable");

    private CallerIdentity() {}

    static KmsResponse answer(KmsRequest request, String application, ArnScope scope) {
        Map<String, String> query = request.parameters();
        String form = request.body().length == 0
                ? "Action=" + query.get("Action") + "&Version=" + query.get("Version")
                : new String(request.body(), StandardCharsets.ISO_8859_1);
        if (!FORMS.contains(form)) {
            throw AwsError.UNKNOWN_OPERATION.because(
                    "Of STS, only GetCallerIdentity is supported. Do not assume a role.");
        }
        return xml(
                200,
                "GetCallerIdentityResponse",
                "GetCallerIdentityResult",
                element("Arn", "arn:" + scope.partition() + ":iam::" + scope.account() + ":user/" + application)
                        + element("UserId", application)
                        + element("Account", scope.account()));
    }

    static KmsResponse error(AwsError.Raised raised) {
        AwsError error = raised.error;
        int status = error.inXks == AwsError.XksError.AUTHENTICATION_FAILED ? 403 : error.status();
        return xml(
                status,
                "ErrorResponse",
                "Error",
                element("Type", status < 500 ? "Sender" : "Receiver")
                        + element("Code", CODES.getOrDefault(error, error.word))
                        + element("Message", raised.text));
    }

    private static String element(String name, String text) {
        return "<" + name + ">"
                + text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "</" + name + ">";
    }

    private static KmsResponse xml(int status, String root, String child, String content) {
        String body = "<%1$s xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><%2$s>%3$s</%2$s></%1$s>"
                .formatted(root, child, content);
        return new KmsResponse(
                status, Map.of("content-type", "text/xml"), body.getBytes(StandardCharsets.UTF_8), Map.of());
    }
}
