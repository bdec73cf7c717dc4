package io.craton.hsm.actors.view;

import io.craton.hsm.core.token.TokenDeletion;

/**
 * A token that operators can bring back.
 *
 * @param keys the secret and private keys among its objects
 */
public record DeletedToken(String label, String serial, int objects, int keys, TokenDeletion deletion) {}
