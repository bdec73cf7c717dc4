package io.craton.hsm.kms.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** The length-prefixed messages of gRPC over HTTP/2: a compression flag, four bytes of length, and the message. */
final class GrpcFrames {
    static final int PREFIX_BYTES = 5;

    private GrpcFrames() {}

    /** The length of the message after the prefix at the start of {@code bytes}. */
    static long length(byte[] bytes) {
        if (bytes[0] == 1) {
            throw new Refusal(
                    ProblemKind.METHOD_NOT_ALLOWED, "Compression is not supported. Turn it off in the client.");
        }
        if (bytes[0] != 0) {
            throw Refusal.malformed("The body does not start with the prefix of a gRPC message.");
        }
        return Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt(1));
    }

    /** A view of the only message of a body. */
    static ByteString single(byte[] body) {
        if (body.length < PREFIX_BYTES || length(body) != body.length - PREFIX_BYTES) {
            throw Refusal.malformed("The body must be exactly one gRPC message.");
        }
        return UnsafeByteOperations.unsafeWrap(body, PREFIX_BYTES, body.length - PREFIX_BYTES);
    }

    static byte[] of(Message message) {
        int length = message.getSerializedSize();
        byte[] frame =
                ByteBuffer.allocate(PREFIX_BYTES + length).putInt(1, length).array();
        try {
            message.writeTo(CodedOutputStream.newInstance(frame, PREFIX_BYTES, length));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return frame;
    }
}
