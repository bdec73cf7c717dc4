package io.craton.hsm.formats.record;

import io.craton.hsm.core.Printable;
import java.util.StringJoiner;

/**
 * Formats a record in ArcSight's Common Event Format, version 0. Fields that the CEF dictionary lacks become labelled
 * custom fields.
 */
final class CefEvent {
    /** The version of the record format. The node's version is in its {@code StartNode} record. */
    private static final String FORM = "1";

    private static final int LOW = 1;
    private static final int MEDIUM = 5;

    private final StringJoiner extension = new StringJoiner(" ");

    private CefEvent() {}

    static String of(AuditRecord record) {
        String name = inHeader(record.operation());
        CefEvent event = new CefEvent();
        event.put("rt", Long.toString(record.time().toEpochMilli()));
        event.put("dvchost", record.node());
        event.put("externalId", Long.toString(record.sequence()));
        event.put("outcome", record.hasUnknownOutcome() ? "unknown" : record.succeeded() ? "success" : "failure");
        event.put("reason", record.succeeded() ? "" : record.result());
        event.actor(record);
        event.custom("cn1", "slot", record.details().path("slot").asText());
        event.custom("cs1", "mechanism", record.details().path("mechanism").asText());
        event.custom("cs2", "objects", String.join(" ", record.objects()));
        event.custom("cs3", "request", record.request());
        event.custom(
                "cs4", "fips_approved", record.details().path("fips_approved").asText());
        event.custom("cs5", "token", Printable.of(record.token()));
        event.custom("cs6", "key", Printable.of(record.keyLabel()));
        event.put("rawEvent", record.line());
        return "CEF:0|Craton|Craton HSM|" + FORM + "|" + name + "|" + name + "|" + (record.succeeded() ? LOW : MEDIUM)
                + "|" + event.extension;
    }

    /** The CEF dictionary has a standard field for IPv4 addresses; IPv6 addresses need a custom field. */
    private void actor(AuditRecord record) {
        put("suid", record.actor().path("application").asText());
        put("sproc", Printable.of(record.applicationName()));
        put("app", record.interfaceName());
        put("suser", record.actor().path("operator").asText(record.address().isEmpty() ? record.source() : ""));
        String source = record.address();
        if (source.contains(":")) {
            custom("c6a2", "Source IPv6 Address", source);
        } else {
            put("src", source);
        }
    }

    private void custom(String key, String label, String value) {
        put(key, value);
        put(key + "Label", value.isEmpty() ? "" : label);
    }

    /** Omits empty values. */
    private void put(String key, String value) {
        if (!value.isEmpty()) {
            extension.add(key + "=" + inExtension(value));
        }
    }

    /** Header fields have no escape for line breaks. */
    private static String inHeader(String value) {
        return value.replace("\\", "\\\\").replace("|", "\\|").replaceAll("[\r\n]", " ");
    }

    private static String inExtension(String value) {
        return value.replace("\\", "\\\\")
                .replace("=", "\\=")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
    }
}
