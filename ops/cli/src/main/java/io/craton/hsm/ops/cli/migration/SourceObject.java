package io.craton.hsm.ops.cli.migration;

import io.craton.hsm.core.object.AttributeType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An object of a {@link Source}, with the numbers of PKCS#11. */
public interface SourceObject {
    sealed interface Value {}

    record Flag(boolean value) implements Value {}

    record Word(long value) implements Value {}

    record Words(List<Long> values) implements Value {}

    /** The receiver owns the array, and wipes it if it is key material. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Bytes(byte[] value) implements Value {}

    record Nested(Map<Long, Value> values) implements Value {}

    /** Its file name or handle, for the report. */
    String reference();

    /** Empty if the object does not have the attribute, or does not reveal it. */
    Optional<Value> value(AttributeType type) throws SourceException;

    /** The value of a secret key, or PKCS#8 of a private key, whose attributes do not reveal it. The caller wipes it. */
    byte[] extract() throws SourceException;
}
