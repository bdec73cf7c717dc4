package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.gateway.wire.Wire;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the results of an attribute read (PKCS#11 3.2, section 5.7.5), one per requested type. */
final class AttributeWriter {
    private static final Wire.AttributeResult INVALID = new Wire.AttributeResult(Wire.ATTRIBUTE_INVALID, Slice.EMPTY);
    private static final Wire.AttributeResult SENSITIVE =
            new Wire.AttributeResult(Wire.ATTRIBUTE_SENSITIVE, Slice.EMPTY);

    private AttributeWriter() {}

    /** The known types among {@code numbers}, in order and each once. These are requested from the service. */
    static List<AttributeType> known(long[] numbers) {
        List<AttributeType> known = new ArrayList<>(numbers.length);
        for (long number : numbers) {
            AttributeType type = ObjectNumbers.attribute(number);
            if (type != null && !known.contains(type)) {
                known.add(type);
            }
        }
        return known;
    }

    /**
     * One result for each of {@code numbers}. Unknown types are invalid.
     *
     * @param answers the answers for the {@linkplain #known known} types; their key material is closed, and the caller
     *     must wipe its copy in the result
     */
    static List<Wire.AttributeResult> results(long[] numbers, List<AttributeAnswer> answers) {
        List<Wire.AttributeResult> results = new ArrayList<>(numbers.length);
        List<AttributeType> known = known(numbers);
        // Repeated numbers share one copy of their value. Two numbers of one type have different encodings.
        Map<Long, Wire.AttributeResult> byNumber = new HashMap<>();
        for (long number : numbers) {
            @Nullable AttributeType type = ObjectNumbers.attribute(number);
            results.add(
                    type == null
                            ? INVALID
                            : byNumber.computeIfAbsent(number, _ -> result(number, answers.get(known.indexOf(type)))));
        }
        return results;
    }

    private static Wire.AttributeResult result(long number, AttributeAnswer answer) {
        return switch (answer) {
            case AttributeAnswer.Value(AttributeValue value) -> value(AttributeValues.write(number, value));
            case AttributeAnswer.Material(Secret material) -> {
                try (material) {
                    yield value(material.withBytes(byte[]::clone));
                }
            }
            case AttributeAnswer.Sensitive() -> SENSITIVE;
            case AttributeAnswer.Absent() -> INVALID;
        };
    }

    private static Wire.AttributeResult value(byte[] value) {
        return new Wire.AttributeResult(Wire.ATTRIBUTE_VALUE, Slice.of(value));
    }

    static void close(List<AttributeAnswer> answers) {
        for (AttributeAnswer answer : answers) {
            if (answer instanceof AttributeAnswer.Material(Secret material)) {
                material.close();
            }
        }
    }
}
