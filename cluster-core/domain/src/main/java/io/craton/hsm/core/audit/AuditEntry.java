package io.craton.hsm.core.audit;

import io.craton.hsm.core.id.Caller;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * An audit event that has not been added to a log yet.
 *
 * @param result {@link #SUCCESS}, {@link #UNKNOWN}, or the reason for the refusal
 * @param request identifies the request and is equal in its retries; empty if no request caused the event
 * @param steps what the request has done on tokens; empty if {@code act} says it all
 */
public record AuditEntry(Instant time, Actor actor, AuditAction act, String result, String request, List<Step> steps) {
    public static final String SUCCESS = "Success";

    /** The result of a test that has run and failed, or of a request with items of which some have failed. */
    public static final String FAILED = "FAILED";

    /** The result of a change that the cluster did not answer. It may have been made. */
    public static final String UNKNOWN = "OUTCOME_UNKNOWN";

    public AuditEntry {
        steps = List.copyOf(steps);
    }

    /** An event without steps. */
    public AuditEntry(Instant time, Actor actor, AuditAction act, String result, String request) {
        this(time, actor, act, result, request, List.of());
    }

    public AuditEntry withSteps(List<Step> others) {
        return new AuditEntry(time, actor, act, result, request, others);
    }

    void writeTo(JsonText json) {
        json.put("time", time.truncatedTo(ChronoUnit.MICROS).toString());
        JsonText who = json.object("actor");
        switch (actor) {
            case Actor.Application(var id, Caller caller, Authentication authentication) ->
                authentication.writeTo(who.put("application", id.toString())
                        .putUnlessEmpty("name", caller.name())
                        .putUnlessEmpty("source", caller.source()));
            case Actor.Person(String operator, String source, Authentication authentication) ->
                authentication.writeTo(who.put("operator", operator).put("source", source));
            case Actor.Itself _ -> who.put("node", true);
        }
        who.end();
        act.writeTo(json, result);
        if (!steps.isEmpty()) {
            json.putObjects("steps", steps, Step::writeTo);
        }
        json.put("result", result);
        if (!request.isEmpty()) {
            json.put("request", request);
        }
    }
}
