package io.craton.hsm.ops.route;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.HttpMethod;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.FormEncoded;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Binds an {@link AdminOperation} to its request type, response type and handler.
 *
 * @param access the operation's permission, unless the configuration makes the route public
 * @param request the record that holds the query (GET and DELETE) or the body (POST and PUT)
 * @param response written as JSON unless it is a {@link Text}
 * @param status the HTTP status of a successful response
 * @param describer required if the operation supports approval
 * @param assessor null if a call has all effects of the operation, in the token of its path or else in all tokens
 * @param resolver finds what the path names, before the call is audited and handled; may throw a {@link Refusal}
 */
public record Route<Q extends Record, R>(
        AdminOperation operation,
        Access access,
        Class<Q> request,
        Class<R> response,
        Handler<Q, R> handler,
        int status,
        @Nullable Function<ApiCall<Q>, ChangeSummary> describer,
        @Nullable Function<ApiCall<Q>, Impact> assessor,
        UnaryOperator<ApiCall<Q>> resolver) {
    /** @param handler returns the response or throws a {@link Refusal}; blocks at most until the call's deadline */
    public static <Q extends Record, R extends Record> Route<Q, R> of(
            Endpoint<Q, R> endpoint, Function<ApiCall<Q>, R> handler) {
        AdminOperation operation = endpoint.operation();
        return new Route<>(
                operation,
                Access.of(operation),
                endpoint.request(),
                endpoint.response(),
                call -> new RouteResult.Value<>(handler.apply(call)),
                200,
                null,
                null,
                UnaryOperator.identity());
    }

    /** A route whose response is not JSON, and so has no {@link Endpoint}. */
    public static Route<Empty, Text> ofText(AdminOperation operation, Access access, Supplier<Text> text) {
        return new Route<>(
                operation,
                access,
                Empty.class,
                Text.class,
                _ -> new RouteResult.Value<>(text.get()),
                200,
                null,
                null,
                UnaryOperator.identity());
    }

    /** Returns this route with the status 201 for success. */
    public Route<Q, R> creating() {
        return new Route<>(operation, access, request, response, handler, 201, describer, assessor, resolver);
    }

    /** A response that is not JSON. */
    public record Text(String contentType, String text) {}

    /** A route's handler with the checks that surround it, such as approval. May throw a {@link Refusal}. */
    @FunctionalInterface
    public interface Handler<Q, R> {
        RouteResult<R> handle(ApiCall<Q> call);
    }

    /** Calls the handler. A thrown {@link Refusal} becomes a result here, for approvals, the audit log and the caller. */
    public RouteResult<R> handle(ApiCall<Q> call) {
        try {
            return handler.handle(call);
        } catch (Refusal refusal) {
            return new RouteResult.Refused<>(Refusals.problem(refusal));
        }
    }

    /** Returns this route with a different handler. */
    public Route<Q, R> handledBy(Handler<Q, R> next) {
        return new Route<>(operation, access, request, response, next, status, describer, assessor, resolver);
    }

    Route<Q, R> resolvedBy(UnaryOperator<ApiCall<Q>> next) {
        return new Route<>(operation, access, request, response, handler, status, describer, assessor, next);
    }

    /**
     * Returns this route with a description for approvers. The describer must change nothing and leave secrets
     * unread. If it refuses, the requester gets the refusal and no request is stored.
     */
    public Route<Q, R> describedBy(Function<ApiCall<Q>, ChangeSummary> next) {
        return new Route<>(operation, access, request, response, handler, status, next, assessor, resolver);
    }

    /**
     * Returns this route with a function that says what a call can cause. It must change nothing. If the answer depends
     * on state that another call can change, the handler checks it again in its commit.
     */
    public Route<Q, R> assessedBy(Function<ApiCall<Q>, Impact> next) {
        return new Route<>(operation, access, request, response, handler, status, describer, next, resolver);
    }

    /** Declares that the handler shows a caller nothing of tokens that their roles do not cover. */
    public Route<Q, R> keptToOwnTokens() {
        return assessedBy(_ -> Impact.of(operation, SlotSet.NONE));
    }

    /** As {@link #describedBy}, for a description that follows from the request alone. */
    public Route<Q, R> describedAs(Function<ApiCall<Q>, String> words) {
        return describedBy(call -> ChangeSummary.of(words.apply(call)));
    }

    /** What the call would do now. May throw a {@link Refusal}. */
    public ChangeSummary describe(ApiCall<Q> call) {
        return describer == null ? ChangeSummary.of(operation.title()) : describer.apply(call);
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
