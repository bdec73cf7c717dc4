package io.craton.hsm.kms.aws;

import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.aws.AwsRefusal;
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
            throw unsupported(option);
        }
    }

    private static Raised unsupported(String option) {
        return UNSUPPORTED_OPERATION.because(option + " is not supported (docs/reference/aws-api.md).");
    }

    static Raised of(AwsRefusal reason) {
        return switch (reason) {
            case UNKNOWN_TYPE -> INVALID_KEY_USAGE.because("AWS KMS has no keys with the type and usage of this key.");
            case NO_SUCH_VERSION ->
                NOT_FOUND.because(
                        "This ARN names a version of the key that no longer exists. The key ID means its current version.");
            case NO_SUCH_MATERIAL -> NOT_FOUND.because("The key has no material with this KeyMaterialId.");
            case NO_SUCH_GRANT -> NOT_FOUND.because("The key has no grant with this ID.");
            case NO_SUCH_ALIAS ->
                NOT_FOUND.because("The token has no alias with this name, or the application has no grant for it.");
            case NOT_AN_ALIAS ->
                INVALID_STATE.because("This is the name of a key, so it cannot be reassigned or deleted.");
            case ALIAS_OF_OTHER_USAGE ->
                VALIDATION.because(
                        "The old and the new key of an alias must have the same usage, and both be symmetric or asymmetric.");
            case PENDING_DELETION -> INVALID_STATE.because("The key is pending deletion.");
            case NOT_PENDING_DELETION -> INVALID_STATE.because("The key is not pending deletion.");
            case PENDING_IMPORT -> INVALID_STATE.because("The key is pending import.");
            case DISABLED -> DISABLED.because("The key is disabled.");
            case DISABLED_ELSEWHERE ->
                INVALID_STATE.because("The current version was disabled through another interface. Enable it there.");
            case NOT_SYMMETRIC -> unsupported("The rotation of an asymmetric or HMAC key");
            case IMPORT_ONLY -> unsupported("The automatic rotation of an imported key");
            case EXTERNAL -> INVALID_STATE.because("First import material with the ImportType NEW_KEY_MATERIAL.");
            case NOT_EXTERNAL ->
                UNSUPPORTED_OPERATION.because(
                        "The key was not created with the Origin EXTERNAL, or an operator has rotated it.");
            case OVERTAKEN -> THROTTLING.because("Other requests keep changing the key material. Try again.");
            case SCHEDULED -> INVALID_STATE.because("The key already has a rotation schedule.");
        };
    }

    static Raised of(Refusal refusal) {
        if (refusal.reason().orElse(null) instanceof AwsRefusal reason) {
            return of(reason);
        }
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
