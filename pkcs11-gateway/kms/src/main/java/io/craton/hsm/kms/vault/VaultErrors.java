package io.craton.hsm.kms.vault;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsResponse;

/** Turns refusals into Vault's errors. */
public final class VaultErrors {
    private VaultErrors() {}

    /** Clients repeat requests after 429 and 5xx, so only what can pass by itself has such a status. */
    public static int status(Refusal refusal) {
        return switch (refusal.kind()) {
            case MALFORMED_REQUEST,
                    NOT_FOUND,
                    CONFLICT,
                    AMBIGUOUS_NAME,
                    KEY_DISABLED,
                    KEY_DELETED,
                    NAME_TAKEN,
                    KEY_REUSED,
                    REFUSED,
                    WRONG_SECRET -> 400;
            // Vault never answers 401.
            case NOT_SIGNED_IN, NOT_ALLOWED, CODE_NEEDED, CROSS_ORIGIN, PASSWORD_NEEDED, WRONG_PIN, PIN_LOCKED -> 403;
            case METHOD_NOT_ALLOWED -> 405;
            case TOO_LARGE -> 413;
            case WRONG_CONTENT_TYPE -> 415;
            case TOO_MANY_REQUESTS, TOO_MANY_ATTEMPTS, FULL -> 429;
            case DEFECT, STORAGE_FAILED -> 500;
            case UNAVAILABLE, OUTCOME_UNKNOWN, SEALED -> 503;
        };
    }

    /**
     * Clients search for the words "permission denied". They are part of the one message, because the Vault CLI prints
     * several messages without anything between them. Vault Agent and Vault Proxy sign in again only after "invalid
     * token".
     */
    public static String message(Refusal refusal) {
        String text = (refusal.kind() == ProblemKind.NOT_SIGNED_IN ? "invalid token. " : "") + FaultText.of(refusal);
        return status(refusal) == 403 ? "permission denied: " + text : text;
    }

    public static KmsResponse response(int status, String message) {
        ObjectNode body = Reply.object();
        body.putArray("errors").add(PastedSecrets.masked(message));
        return KmsResponse.json(status, Json.write(body));
    }
}
