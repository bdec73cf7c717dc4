package io.craton.hsm.ops.api;

import io.craton.hsm.core.admin.AdminOperation;

/**
 * An operation of the admin API with the records of its request and response. The server, the command line and the
 * console share these, so a renamed field fails to compile.
 *
 * @param request the query of a GET or DELETE request, otherwise the body
 */
public record Endpoint<Q extends Record, R extends Record>(
        AdminOperation operation, Class<Q> request, Class<R> response) {}
