package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.core.fault.Refusal;

/** A request or response of the KMS API, or a part of one. In JSON, the names of its fields are capitalised. */
@JsonNaming(PropertyNamingStrategies.UpperCamelCaseStrategy.class)
interface AwsMessage {
    record Empty() implements AwsMessage {}

    record OfKey(@Required String keyId) implements AwsMessage {}

    /** Whether the request asks only for a check. Those that have this option implement it with a component. */
    default boolean dryRun() {
        return false;
    }

    /**
     * AWS ignores the fields that it does not know, and clients rely on that. Only those are refused that ask for a
     * protection.
     */
    @JsonAnySetter
    default void ignore(String field, JsonNode value) {
        String advice = switch (field) {
            case "Recipient" -> "The result would be returned in plain, so leave it out only if that is acceptable.";
            case "CustomKeyStoreId", "XksKeyId" -> "An operator can keep the keys of a token in a device instead.";
            default -> "";
        };
        if (!advice.isEmpty() && !value.isNull()) {
            throw Refusal.malformed("The field " + field + " is not supported. " + advice);
        }
    }

    /** A time as the API has it. */
    static long seconds(long millis) {
        return millis / 1_000;
    }

    static int inRange(String what, int value, int min, int max) {
        if (value < min || value > max) {
            throw Refusal.malformed(what + " must be between " + min + " and " + max + ".");
        }
        return value;
    }

    static byte[] sized(String field, byte[] value, int maxBytes) {
        if (value.length == 0 || value.length > maxBytes) {
            throw Refusal.malformed("The field " + field + " must have 1 to " + maxBytes + " bytes.");
        }
        return value;
    }
}
