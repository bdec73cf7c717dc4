package io.craton.hsm.core.audit;

import java.nio.charset.StandardCharsets;

/**
 * One operation on a token, as the audit record of the request that caused it lists it.
 *
 * @param result as in {@link AuditEntry}
 * @param count how often the request did the same with the same result, as in a batch
 */
public record Step(AuditAction act, String result, int count) {
    /** The length in a record. */
    public int bytes() {
        StringBuilder text = new StringBuilder();
        writeTo(new JsonText(text));
        return text.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    void writeTo(JsonText json) {
        act.writeTo(json, result);
        json.put("result", result);
        if (count > 1) {
            json.put("count", count);
        }
        json.end();
    }
}
