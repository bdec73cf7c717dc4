package io.craton.hsm.core.admin;

/** The HTTP methods that the administration API uses. */
public enum HttpMethod {
    GET,
    POST,
    PUT,
    DELETE;

    /** Whether the request's fields are in the body rather than in the query. */
    public boolean hasBody() {
        return this == POST || this == PUT;
    }

    /** Whether the request may change state. */
    public boolean changes() {
        return this != GET;
    }
}
