package io.craton.hsm.ops.api;

/**
 * Marks a request whose body is a form ({@code application/x-www-form-urlencoded}) instead of JSON. Unknown fields
 * are ignored.
 */
public interface FormEncoded {}
