package io.craton.hsm.ops.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Reason;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An error response (RFC 9457, {@code application/problem+json}).
 *
 * @param type a URN that ends in the kind of problem, such as {@code not-allowed}
 * @param instance the request ID as a URN; the node's log has the same ID
 * @param fault the token's PKCS#11 return value without its prefix
 * @param reason names the cause for programs, such as {@code name-taken}, if the type and the fault have several
 */
@JsonPropertyOrder({"type", "title", "status", "detail", "instance", "fault", "reason"})
public record Problem(
        String type,
        String title,
        int status,
        String detail,
        @Nullable String instance,
        @Nullable String fault,
        @Nullable String reason) {
    /** The reasons for which the admin API refuses by itself. */
    public enum Cause implements Reason {
        NODE_STARTING,
        /** The token is attended, and the request has no PIN. */
        PIN_REQUIRED,
        /** Repeating the request cannot execute it; it needs a new approval. */
        APPROVAL_OUTDATED,
        /** An application would lose access to the key. The field {@code force} accepts that. */
        ACCESS_WOULD_END,
        /** The request gives another size for a key type that takes the field {@code curve}. */
        SIZE_SET_BY_CURVE,
        /** The key has no label in its device, so the request needs the field {@code name}. */
        NAME_REQUIRED,
        /** No key has the name, but a secret has. {@code secret:NAME} selects that. */
        NAME_OF_SECRET,
        /** Backups need the old cluster key. The field {@code oldKeySaved} confirms that there is a copy of it. */
        OLD_KEY_NEEDED
    }

    public static final String CONTENT_TYPE = "application/problem+json";

    public Problem {
        detail = PastedSecrets.masked(detail);
    }

    /** @param detail one sentence for people; must not contain secrets */
    public static Problem of(ProblemKind kind, String detail) {
        return new Problem(kind.urn(), kind.title(), kind.httpStatus(), detail, null, null, null);
    }

    /** A problem of another kind, with the same fault. */
    public Problem as(ProblemKind kind, String newDetail) {
        return new Problem(kind.urn(), kind.title(), kind.httpStatus(), newDetail, instance, fault, reason);
    }

    public Problem about(String requestId) {
        return new Problem(type, title, status, detail, "urn:craton-hsm:request:" + requestId, fault, reason);
    }

    public boolean is(Reason wanted) {
        return wanted.wireName().equals(reason);
    }

    /** The name of its {@link ProblemKind}, which may be one that this version does not know. */
    @JsonIgnore
    public String kind() {
        return type.substring(type.lastIndexOf(':') + 1)
                .toUpperCase(Locale.ROOT)
                .replace('-', '_');
    }
}
