package io.craton.hsm.auth.application;

import java.util.Optional;

/**
 * A client whose credential was refused, for the audit log. No part is a secret.
 *
 * @param origin its address, or its Unix user
 * @param application the one that the client has proved to belong to, now or formerly
 * @param credential such as {@code token:ID}; empty if the client's is malformed or unknown
 */
public record RefusedClient(String origin, Optional<String> application, String credential, String reason) {}
