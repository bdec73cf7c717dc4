package io.craton.hsm.ops.route;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.HttpMethod;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Endpoint;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Binds an {@link AdminOperation} to its request type, response type and handler.
 *
 * @param access the operation's permission, unless the configuration makes the route public
 * @param request the record that holds the query (GET and DELETE) or the body (POST and PUT)
 * @param response written as JSON unless it is a {@link Text}
 * @param status the HTTP status of a successful response
 * @param describer required if the operation supports approval
 */
public record Route<Q extends Record, R>(
        AdminOperation operation,
        Access access,
        Class<Q> request,
        Class<R> response,
        Handler<Q, R> handler,
        int status,
        @Nullable Handler<Q, ChangeSummary> describer) {
    /** A thrown {@link Refusal} becomes a result here, so that approvals and the audit log see it as any refusal. */
    public Route {
        handler = catching(handler);
        describer = describer == null ? null : catching(describer);
    }

    private static <Q, T> Handler<Q, T> catching(Handler<Q, T> handler) {
        return call -> RouteResult.caught(() -> handler.handle(call));
    }

    /** A route whose handler returns the response, with status 200, or throws a {@link Refusal}. */
    public static <Q extends Record, R extends Record> Route<Q, R> of(
            Endpoint<Q, R> endpoint, Function<ApiCall<Q>, R> handler) {
        return new Route<>(
                endpoint.operation(),
                endpoint.request(),
                endpoint.response(),
                call -> RouteResult.of(handler.apply(call)));
    }

    /** A route that responds with status 200. */
    public Route(AdminOperation operation, Class<Q> request, Class<R> response, Handler<Q, R> handler) {
        this(operation, request, response, handler, 200);
    }

    public Route(AdminOperation operation, Class<Q> request, Class<R> response, Handler<Q, R> handler, int status) {
        this(operation, Access.of(operation), request, response, handler, status);
    }

    public Route(
            AdminOperation operation,
            Access access,
            Class<Q> request,
            Class<R> response,
            Handler<Q, R> handler,
            int status) {
        this(operation, access, request, response, handler, status, null);
    }

    /** A request without fields. */
    public record Nothing() {}

    /**
     * Marks a request whose body is a form ({@code application/x-www-form-urlencoded}) instead of JSON. Unknown fields
     * are ignored.
     */
    public interface FormEncoded {}

    /**
     * Marks a request whose fields are written to the audit log. It must not contain secrets.
     */
    public interface OnRecord extends io.craton.hsm.ops.api.OnRecord {}

    /** Marks a long text field, such as PEM certificates. Approvers and the audit log see only its SHA-256 digest. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Digested {}

    /** Marks a field of a {@link ResultOnRecord} that is secret, and is left out of the audit log. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Unrecorded {}

    /** Marks a response whose fields are written to the audit log. Secret fields must be {@link Unrecorded}. */
    public interface ResultOnRecord extends io.craton.hsm.ops.api.ResultOnRecord {}

    /** Marks a response that is secret or large. It is never kept for an idempotency key. */
    public interface NotCached extends io.craton.hsm.ops.api.NotCached {}

    /** An empty response. */
    public record Done() {
        public static final Done DONE = new Done();
    }

    /** A response that is not JSON. */
    public record Text(String contentType, String text) {}

    @FunctionalInterface
    public interface Handler<Q, R> {
        /** Blocks at most until the call's deadline. May throw a {@link Refusal}. */
        RouteResult<R> handle(ApiCall<Q> call);
    }

    /** Returns this route with a different handler. */
    public Route<Q, R> handledBy(Handler<Q, R> next) {
        return new Route<>(operation, access, request, response, next, status, describer);
    }

    /**
     * Returns this route with a description for approvers. The describer must change nothing and leave secrets
     * unread. If it refuses, the requester gets the refusal and no request is stored.
     */
    public Route<Q, R> describedBy(Handler<Q, ChangeSummary> next) {
        return new Route<>(operation, access, request, response, handler, status, next);
    }

    /** As {@link #describedBy}, for a describer that returns the summary or throws a {@link Refusal}. */
    public Route<Q, R> summarizedBy(Function<ApiCall<Q>, ChangeSummary> summary) {
        return describedBy(call -> RouteResult.of(summary.apply(call)));
    }

    /** As {@link #describedBy}, for a description that follows from the request alone. */
    public Route<Q, R> describedAs(Function<ApiCall<Q>, String> words) {
        return describedBy(call -> RouteResult.of(ChangeSummary.of(words.apply(call))));
    }

    /** What the call would do now. */
    public RouteResult<ChangeSummary> describe(ApiCall<Q> call) {
        return describer == null ? RouteResult.of(ChangeSummary.of(operation.title())) : describer.handle(call);
    }

    /** Whether the body is a form. */
    public boolean isForm() {
        return FormEncoded.class.isAssignableFrom(request);
    }

    /** The required content type of the body. */
    public String bodyType() {
        return isForm() ? "application/x-www-form-urlencoded" : "application/json";
    }

    public HttpMethod method() {
        return operation.method();
    }

    public String path() {
        return operation.path();
    }
}
