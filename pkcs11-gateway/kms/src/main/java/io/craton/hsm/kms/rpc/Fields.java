package io.craton.hsm.kms.rpc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rules for the fields of a request, in both encodings. No message type of a request contains itself, so the
 * definition bounds the depth. Errors name fields and never show their values.
 */
final class Fields {
    /** In one request. Each takes far more heap than the two bytes that encode it. */
    static final int MAX_VALUES = 20_000;

    /** Of a string, in UTF-8. */
    static final int MAX_TEXT_BYTES = 4_096;

    private static final Pattern IDENTIFIER = Pattern.compile("[\\w.-]{1,40}");

    private Fields() {}

    static String text(Message request, String field) {
        return (String) request.getField(request.getDescriptorForType().findFieldByName(field));
    }

    static void require(String field, boolean isGiven) {
        if (!isGiven) {
            throw Refusal.malformed("The field " + field + " is required.");
        }
    }

    static void checkCount(int values) {
        if (values > MAX_VALUES) {
            throw new Refusal(ProblemKind.TOO_LARGE, "A request must not have more than " + MAX_VALUES + " values.");
        }
    }

    static void checkText(FieldDescriptor field, int bytes) {
        if (bytes > MAX_TEXT_BYTES) {
            throw invalid(field, "a text of at most " + MAX_TEXT_BYTES + " bytes");
        }
    }

    /** Java would read larger numbers as negative. */
    static int number(FieldDescriptor field, long value) {
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw invalid(field, "a number from 0 to " + Integer.MAX_VALUE);
        }
        return (int) value;
    }

    static Refusal invalid(FieldDescriptor field, String expected) {
        return Refusal.malformed("The field " + field.getName() + " must be " + expected + ".");
    }

    static Refusal repeated(FieldDescriptor field) {
        return Refusal.malformed(
                field.getRealContainingOneof() == null
                        ? "The field " + field.getName() + " must not be repeated."
                        : "Give only one of the fields "
                                + field.getRealContainingOneof().getFields().stream()
                                        .map(FieldDescriptor::getName)
                                        .collect(Collectors.joining(", "))
                                + ".");
    }

    /** @param name or number */
    static Refusal unknownField(Descriptor type, String name) {
        return Refusal.malformed(type.getName() + " has no field " + shown(name) + ". Its fields are: "
                + type.getFields().stream().map(FieldDescriptor::getName).collect(Collectors.joining(", ")) + ".");
    }

    /** @param name or number */
    static Refusal unknownValue(FieldDescriptor field, String name) {
        return Refusal.malformed("The field " + field.getName() + " has no value " + shown(name) + ". Its values are: "
                + field.getEnumType().getValues().stream()
                        .skip(1)
                        .map(EnumValueDescriptor::getName)
                        .collect(Collectors.joining(", "))
                + ".");
    }

    /** Anything that does not look like a name could be misplaced data. */
    private static String shown(String name) {
        return IDENTIFIER.matcher(name).matches() ? name : "with this name";
    }
}
