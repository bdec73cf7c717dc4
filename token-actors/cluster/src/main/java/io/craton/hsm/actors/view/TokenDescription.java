package io.craton.hsm.actors.view;

import io.craton.hsm.core.hsm.TokenView;

/**
 * The information about a token that operators can see without its PIN.
 *
 * @param objects token objects, including private ones
 * @param logins applications that are logged in
 * @param userPinFailures failed attempts since the last correct PIN
 * @param blockingSessions those that prevent deleting the token
 * @param refusedRequests how often the current leader's queue had no room for a request
 */
public record TokenDescription(
        TokenView view,
        int objects,
        int privateObjects,
        int applications,
        int logins,
        int userPinFailures,
        int soPinFailures,
        int blockingSessions,
        long refusedRequests,
        boolean isUnattended) {}
