package io.craton.hsm.kmip.oasis;

import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.ResultStatus;
import java.util.Optional;

/** What the server does not offer. docs/reference/kmip.md lists it. */
final class Exclusions {
    static final String OPERATIONS =
            "Certify|ReCertify|Cancel|Poll|Notify|Put|CreateSplitKey|JoinSplitKey|Login|Logout|DelegatedLogin|SetEndpointRole|PKCS_11|ReProvision|SetDefaults|SetConstraints|GetConstraints|QueryAsynchronousRequests|Process";

    /** A case has ended with a difference that is known. */
    static final class Excused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final String reason;

        Excused(String reason) {
            super(reason);
            this.reason = reason;
        }
    }

    private Exclusions() {}

    /**
     * Why the result of one operation differs from the expected one. Empty unless the operation uses something that is not
     * offered, and the server has answered exactly as it should then.
     */
    static Optional<String> of(XmlItem request, XmlItem expected, Ttlv result) {
        String operation = request.all(Tag.OPERATION).getFirst().value();
        if (expected.mentions(Tag.RESULT_STATUS, "OperationUndone")) {
            return Optional.of("undoing a batch").filter(_ -> result.items().contains(ResultStatus.SUCCESS.item()));
        }
        if (operation.equals("RNGSeed")) {
            return Optional.of("another permitted answer to RNGSeed")
                    .filter(_ -> result.items().contains(Tag.RESPONSE_PAYLOAD.of(Tag.DATA_LENGTH.of(0))));
        }
        if (operation.matches(OPERATIONS)) {
            return refusal("operation " + operation, result, "The operation \\w+ is not supported.*");
        }
        if (operation.equals("CreateKeyPair")) {
            return request.mentions(Tag.CRYPTOGRAPHIC_ALGORITHM, "RSA")
                            && request.mentions(Tag.CRYPTOGRAPHIC_LENGTH, "[5-9]..|1...")
                    ? refusal("generating RSA below 2048 bits", result, ".*(size|SIZE).*")
                    : refusal("generating DSA or DH", result, "The algorithm (DSA|DH) is not supported.");
        }
        return operation.matches("Encrypt|Decrypt|Sign|SignatureVerify|MAC|MACVerify|DeriveKey")
                ? refusal("computing with a key that is only stored", result, "The token only stores such objects.*")
                        .or(() -> refusal(
                                "ChaCha20 without Poly1305", result, ".*ChaCha20 is not supported without Poly1305."))
                : Optional.empty();
    }

    private static Optional<String> refusal(String reason, Ttlv result, String message) {
        return result.find(Tag.RESULT_MESSAGE)
                .filter(it -> it.text().matches(message))
                .map(_ -> reason);
    }
}
