package io.craton.hsm.ops.route;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An error response (RFC 9457, {@code application/problem+json}).
 *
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

    /** @param detail one sentence for people; must not contain secrets */
    public static Problem of(ProblemKind kind, String detail) {
        return new Problem(typeOf(kind), kind.title(), kind.status(), detail, null, null);
    }

    /** The problem for a token's fault. */
    public static Problem of(Fault fault) {
        return of(fault, FaultText.of(fault));
    }

    /** The problem for a token's fault, with a more specific message. */
    public static Problem of(Fault fault, String detail) {
        ProblemKind kind = ProblemKind.of(fault);
        return new Problem(typeOf(kind), kind.title(), kind.status(), detail, null, fault.name());
    }

    /** A problem of another kind, with the same fault. */
    Problem as(ProblemKind kind, String newDetail) {
        return new Problem(typeOf(kind), kind.title(), kind.status(), newDetail, instance, fault);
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
