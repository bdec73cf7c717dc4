package io.craton.hsm.kmip.oasis;

import io.craton.hsm.kmip.ttlv.Tag;
import java.util.List;
import java.util.Optional;

/** What the server does not offer. docs/reference/kmip.md gives the reasons. */
final class Exclusions {
    static final String OPERATIONS =
            "Certify|ReCertify|Validate|Cancel|Poll|Notify|Put|CreateSplitKey|JoinSplitKey|Login|Logout|DelegatedLogin|SetEndpointRole|PKCS_11|ReProvision|SetDefaults|SetConstraints|GetConstraints|QueryAsynchronousRequests|Process";
    static final String OBJECT_TYPES = "Template|SplitKey|PGPKey|CertificateRequest";

    private record Rule(String reason, Tag tag, String values) {}

    private static final List<Rule> RULES = List.of(
            new Rule("algorithm", Tag.CRYPTOGRAPHIC_ALGORITHM, "DES|DES3|3DES|SKIPJACK|DSA|DH|OneTimePad|ChaCha20"),
            new Rule("operation", Tag.OPERATION, OPERATIONS),
            new Rule("object type", Tag.OBJECT_TYPE, OBJECT_TYPES),
            new Rule("another permitted answer to", Tag.OPERATION, "RNGSeed"));

    private Exclusions() {}

    /** Why this request cannot get the expected response; empty if it must. */
    static Optional<String> of(XmlItem request, XmlItem expected) {
        if (expected.mentions(Tag.RESULT_STATUS, "OperationUndone")) {
            return Optional.of("undoing a batch");
        }
        if (request.mentions(Tag.CRYPTOGRAPHIC_ALGORITHM, "RSA")
                && request.mentions(Tag.CRYPTOGRAPHIC_LENGTH, "[5-9]..|1...")) {
            return Optional.of("RSA below 2048 bits");
        }
        return RULES.stream()
                .flatMap(rule -> request.tree()
                        .filter(it -> it.meaning() == rule.tag && it.value().matches(rule.values))
                        .map(it -> rule.reason + " " + it.value()))
                .findFirst();
    }
}
