package io.craton.hsm.kms.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.craton.hsm.core.fault.Refusal;
import java.io.IOException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Reads a request in the binary encoding. Protobuf's parser alone would ignore what {@link Fields} refuses. */
final class BinaryRequest {
    private final CodedInputStream in;
    private int values;

    private BinaryRequest(CodedInputStream in) {
        this.in = in;
    }

    /** The bytes fields of the result are views of {@code encoded}, so they are wiped with it. */
    static Message read(Message prototype, ByteString encoded) {
        try {
            new BinaryRequest(encoded.newCodedInput()).checkMessage(prototype.getDescriptorForType());
            CodedInputStream in = encoded.newCodedInput();
            in.enableAliasing(true);
            return prototype.getParserForType().parseFrom(in);
        } catch (IOException e) {
            throw Refusal.malformed("The message is not a valid "
                    + prototype.getDescriptorForType().getName() + ".");
        }
    }

    private void checkMessage(Descriptor type) throws IOException {
        Set<Object> given = new HashSet<>();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            FieldDescriptor field = type.findFieldByNumber(number);
            if (field == null) {
                throw Fields.unknownField(type, Integer.toString(number));
            }
            if (!field.isRepeated() && !given.add(Objects.requireNonNullElse(field.getRealContainingOneof(), field))) {
                throw Fields.repeated(field);
            }
            checkField(field, WireFormat.getTagWireType(tag));
        }
    }

    private void checkField(FieldDescriptor field, int wireType) throws IOException {
        if (wireType == field.getLiteType().getWireType()) {
            checkValue(field);
        } else if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.isPackable()) {
            int outer = in.pushLimit(in.readRawVarint32());
            while (!in.isAtEnd()) {
                checkValue(field);
            }
            in.popLimit(outer);
        } else {
            throw Fields.invalid(field, "encoded as in kms.proto");
        }
    }

    private void checkValue(FieldDescriptor field) throws IOException {
        Fields.checkCount(++values);
        switch (field.getType()) {
            case MESSAGE -> {
                int outer = in.pushLimit(in.readRawVarint32());
                checkMessage(field.getMessageType());
                in.popLimit(outer);
            }
            case ENUM -> {
                long number = in.readRawVarint64();
                if (number != (int) number || field.getEnumType().findValueByNumber((int) number) == null) {
                    throw Fields.unknownValue(field, Long.toString(number));
                }
            }
            case STRING -> {
                int length = in.readRawVarint32();
                Fields.checkText(field, length);
                in.skipRawBytes(length);
            }
            case BYTES -> in.skipRawBytes(in.readRawVarint32());
            case UINT32, BOOL -> Fields.number(field, in.readRawVarint64());
            default -> throw new IllegalStateException("no request has the type of " + field);
        }
    }
}
