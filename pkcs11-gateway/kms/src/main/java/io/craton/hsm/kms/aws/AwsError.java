package io.craton.hsm.kms.aws;

import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.keys.FaultText;

/** The errors of the KMS API. Clients choose their exception by the name, and repeat only throttling and 5xx. */
enum AwsError {
    ACCESS_DENIED("AccessDenied", XksError.ACCESS_DENIED),
    ALREADY_EXISTS("AlreadyExists"),
    DEPENDENCY_TIMEOUT("DependencyTimeout", XksError.DEPENDENCY_TIMEOUT),
    DISABLED("Disabled", XksError.INVALID_STATE),
    DRY_RUN("DryRunOperation"),
    EXPIRED_IMPORT_TOKEN("ExpiredImportToken"),
    INCOMPLETE_SIGNATURE("IncompleteSignature", XksError.AUTHENTICATION_FAILED),
    INCORRECT_KEY("IncorrectKey"),
    INCORRECT_KEY_MATERIAL("IncorrectKeyMaterial"),
    INTERNAL("KMSInternal", XksError.INTERNAL),
    INVALID_ALIAS_NAME("InvalidAliasName"),
    INVALID_ARN("InvalidArn"),
    INVALID_CIPHERTEXT("InvalidCiphertext", XksError.INVALID_CIPHERTEXT),
    INVALID_GRANT_TOKEN("InvalidGrantToken"),
    INVALID_IMPORT_TOKEN("InvalidImportToken"),
    INVALID_KEY_USAGE("InvalidKeyUsage", XksError.INVALID_KEY_USAGE),
    INVALID_MAC("KMSInvalidMac"),
    INVALID_MARKER("InvalidMarker"),
    INVALID_REQUEST_SIGNATURE("InvalidSignature", XksError.AUTHENTICATION_FAILED),
    INVALID_SIGNATURE("KMSInvalidSignature"),
    INVALID_STATE("KMSInvalidState", XksError.INVALID_STATE),
    LIMIT_EXCEEDED("LimitExceeded", XksError.THROTTLING),
    MALFORMED_POLICY("MalformedPolicyDocument"),
    MISSING_AUTHENTICATION("MissingAuthenticationToken", XksError.AUTHENTICATION_FAILED),
    NOT_FOUND("NotFound", XksError.KEY_NOT_FOUND),
    TAG("Tag"),
    THROTTLING("Throttling", XksError.THROTTLING),
    UNKNOWN_OPERATION("UnknownOperation", XksError.INVALID_URI_PATH),
    UNRECOGNIZED_CLIENT("UnrecognizedClient", XksError.AUTHENTICATION_FAILED),
    UNSUPPORTED_OPERATION("UnsupportedOperation", XksError.UNSUPPORTED_OPERATION),
    VALIDATION("Validation");

    /** The fewer errors of the XKS proxy API. */
    enum XksError {
        VALIDATION(400, "Validation"),
        INVALID_STATE(400, "InvalidState"),
        INVALID_CIPHERTEXT(400, "InvalidCiphertext"),
        INVALID_KEY_USAGE(400, "InvalidKeyUsage"),
        AUTHENTICATION_FAILED(401, "AuthenticationFailed"),
        ACCESS_DENIED(403, "AccessDenied"),
        KEY_NOT_FOUND(404, "KeyNotFound"),
        INVALID_URI_PATH(404, "InvalidUriPath"),
        THROTTLING(429, "Throttling"),
        INTERNAL(500, "Internal"),
        UNSUPPORTED_OPERATION(501, "UnsupportedOperation"),
        DEPENDENCY_TIMEOUT(503, "DependencyTimeout");

        final int status;
        final String type;

        XksError(int status, String word) {
            this.status = status;
            this.type = word + "Exception";
        }
    }

    /** Like a {@link Refusal}, for the errors that only AWS distinguishes. It does not leave the adapters. */
    static final class Raised extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final AwsError error;
        final String text;

        private Raised(AwsError error, String text) {
            super(PastedSecrets.masked(text), null, false, false);
            this.error = error;
            this.text = PastedSecrets.masked(text);
        }
    }

    final String word;
    final XksError inXks;

    AwsError(String word) {
        this(word, XksError.VALIDATION);
    }

    AwsError(String word, XksError inXks) {
        this.word = word;
        this.inXks = inXks;
    }

    int status() {
        return this == INTERNAL || this == DEPENDENCY_TIMEOUT ? inXks.status : 400;
    }

    Raised because(String text) {
        return new Raised(this, text);
    }

    static void unsupportedIf(boolean isAsked, String option) {
        if (isAsked) {
            throw UNSUPPORTED_OPERATION.because(option + " is not supported (docs/reference/aws-api.md).");
        }
    }

    static Raised of(Refusal refusal) {
        if (refusal.is(KeyRule.UNENFORCED_AWS_POLICY)) {
            return unenforced("");
        }
        if (refusal.is(KeyRefusal.TOO_MANY_AWS_GRANTS)) {
            return LIMIT_EXCEEDED.because(FaultText.of(refusal));
        }
        AwsError error = switch (refusal.kind()) {
            case MALFORMED_REQUEST, REFUSED -> ofInput(refusal);
            case TOO_LARGE, WRONG_CONTENT_TYPE, METHOD_NOT_ALLOWED, KEY_REUSED -> VALIDATION;
            case NOT_SIGNED_IN -> UNRECOGNIZED_CLIENT;
            case WRONG_SECRET -> INVALID_REQUEST_SIGNATURE;
            case NOT_ALLOWED, CODE_NEEDED, CROSS_ORIGIN, PASSWORD_NEEDED, WRONG_PIN, PIN_LOCKED -> ACCESS_DENIED;
            case NOT_FOUND -> NOT_FOUND;
            case KEY_DISABLED -> DISABLED;
            case KEY_DELETED, CONFLICT, AMBIGUOUS_NAME -> INVALID_STATE;
            case NAME_TAKEN -> ALREADY_EXISTS;
            case TOO_MANY_REQUESTS, TOO_MANY_ATTEMPTS -> THROTTLING;
            case FULL -> LIMIT_EXCEEDED;
            case DEFECT, STORAGE_FAILED -> INTERNAL;
            case UNAVAILABLE, OUTCOME_UNKNOWN, SEALED -> DEPENDENCY_TIMEOUT;
        };
        return refusal.is(Fault.ENCRYPTED_DATA_INVALID) ? undecryptable() : error.because(FaultText.of(refusal));
    }

    /** @param reason a sentence and a space, or empty */
    static Raised unenforced(String reason) {
        return UNSUPPORTED_OPERATION.because(
                reason + "Key policies and AWS's grants are not enforced here, so only a policy that"
                        + " delegates to the account is accepted: one statement allows kms:* to its root, and no"
                        + " statement denies anything or names a service or another account." + KeyPolicies.ADVICE + " "
                        + Exemption.UNENFORCED_AWS_POLICIES.advice());
    }

    private static AwsError ofInput(Refusal refusal) {
        if (refusal.is(Fault.ENCRYPTED_DATA_INVALID) || refusal.is(Fault.WRAPPED_KEY_INVALID)) {
            return INVALID_CIPHERTEXT;
        }
        return refusal.is(Fault.MECHANISM_INVALID) ? INVALID_KEY_USAGE : VALIDATION;
    }

    /** The same for every cause, so that it tells an attacker nothing. */
    static Raised undecryptable() {
        return INVALID_CIPHERTEXT.because(
                "The ciphertext is damaged, or was made with another key, algorithm or encryption context.");
    }
}
