package io.craton.hsm.ops.route;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An error response (RFC 9457, {@code application/problem+json}).
 *
 * @param type ends in the name of its {@link ProblemKind}, in lower case with hyphens
 * @param instance the request ID as a URN; the node's log has the same ID
 * @param fault the token's PKCS#11 return value without its prefix
 */
@JsonPropertyOrder({"type", "title", "status", "detail", "instance", "fault"})
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Problem(
        String type,
        String title,
        int status,
        String detail,
        @Nullable String instance,
        @Nullable String fault) {
    public static final String CONTENT_TYPE = "application/problem+json";

    private static final String TYPE = "urn:craton-hsm:problem:";

    private static final String ROTATE_INSTEAD =
            " Choose another label or ID, or replace that key with 'craton-admin key rotate'.";

    /** @param detail one sentence for people; must not contain secrets */
    public static Problem of(ProblemKind kind, String detail) {
        return new Problem(typeOf(kind), kind.title(), status(kind), detail, null, null);
    }

    /** The problem for a thrown refusal. */
    public static Problem of(Refusal refusal) {
        ProblemKind kind = refusal.kind();
        String detail =
                refusal.detail().or(() -> refusal.fault().map(FaultText::of)).orElse(kind.title());
        return new Problem(
                typeOf(kind),
                kind.title(),
                status(kind),
                kind == ProblemKind.NAME_TAKEN ? detail + ROTATE_INSTEAD : detail,
                null,
                refusal.fault().map(Fault::name).orElse(null));
    }

    /** The HTTP status of a kind of problem. */
    public static int status(ProblemKind kind) {
        return switch (kind) {
            case MALFORMED_REQUEST -> 400;
            case NOT_SIGNED_IN, CODE_NEEDED -> 401;
            case CROSS_ORIGIN, NOT_ALLOWED -> 403;
            case NOT_FOUND -> 404;
            case METHOD_NOT_ALLOWED -> 405;
            case CONFLICT, AMBIGUOUS_NAME, NAME_TAKEN -> 409;
            case TOO_LARGE -> 413;
            case WRONG_CONTENT_TYPE -> 415;
            case KEY_REUSED, REFUSED, PASSWORD_NEEDED, WRONG_PIN, WRONG_SECRET -> 422;
            case PIN_LOCKED -> 423;
            case TOO_MANY_REQUESTS, TOO_MANY_ATTEMPTS -> 429;
            case DEFECT -> 500;
            case UNAVAILABLE, OUTCOME_UNKNOWN, STORAGE_FAILED, SEALED -> 503;
            case FULL -> 507;
        };
    }

    /** A problem of another kind, with the same fault. */
    Problem as(ProblemKind kind, String newDetail) {
        return new Problem(typeOf(kind), kind.title(), status(kind), newDetail, instance, fault);
    }

    public Problem about(String requestId) {
        return new Problem(type, title, status, detail, "urn:craton-hsm:request:" + requestId, fault);
    }

    /** The name of its {@link ProblemKind}. */
    @JsonIgnore
    public String kind() {
        return type.substring(TYPE.length()).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    static String typeOf(ProblemKind kind) {
        return TYPE + kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
