package io.craton.hsm.core.audit;

import io.craton.hsm.core.id.Caller;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * An audit event that has not been added to a log yet.
 *
 * @param result {@link #SUCCESS}, {@link #UNKNOWN}, or the reason for the refusal
 * @param request identifies the request and is equal in its retries; empty if no request caused the event
 */
public record AuditEntry(Instant time, Actor actor, Act act, String result, String request) {
    public static final String SUCCESS = "Success";

    /** The result of a change that the cluster did not answer. It may have been made. */
    public static final String UNKNOWN = "OUTCOME_UNKNOWN";

    void writeTo(JsonText json) {
        json.put("time", time.truncatedTo(ChronoUnit.MICROS).toString());
        JsonText who = json.object("actor");
        switch (actor) {
            case Actor.Application(var id, Caller caller) ->
                who.put("application", id.toString())
                        .putUnlessEmpty("name", caller.name())
                        .putUnlessEmpty("source", caller.source());
            case Actor.Person(String operator, String source) ->
                who.put("operator", operator).put("source", source);
            case Actor.Itself _ -> who.put("node", true);
        }
        who.end();
        JsonText operation = json.object("operation");
        JsonText about = operation.object(act.name());
        act.writeTo(about);
        about.put("fips_approved", act.approved() && result.equals(SUCCESS)).end();
        operation.end();
        json.put("result", result);
        if (!request.isEmpty()) {
            json.put("request", request);
        }
    }
}
