package io.craton.hsm.kms;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Callback;

/** One message at the KMIP port and its response. The adapter gets it as if it had come with {@code POST /kmip}. */
final class KmipExchange extends KmsExchange {
    /** The tag and the type, and the length of the rest. */
    static final int HEADER_BYTES = 8;

    private static final int REQUEST_MESSAGE = 0x42007801;

    /** Enough for the version, in which a message that is not read must be refused. */
    private static final int START_BYTES = 64;

    private static final Map<String, List<String>> HEADERS =
            Map.of("content-type", List.of("application/octet-stream"));

    private final EndPoint endPoint;
    private byte[] message;
    private int receivedBytes;

    /** @param header as much of it as has arrived */
    KmipExchange(EndPoint endPoint, ByteBuffer header, KmsConnection connection, Limits limits) {
        super(connection, limits);
        this.endPoint = endPoint;
        this.receivedBytes = header.remaining();
        this.message = new byte[receivedBytes];
        header.get(message);
    }

    /** Returns whether the whole message was read, so that another can follow. */
    boolean answerWith(KmsHandler handler) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(readUpTo(HEADER_BYTES));
        if (header.getInt() != REQUEST_MESSAGE) {
            return false;
        }
        long length = HEADER_BYTES + Integer.toUnsignedLong(header.getInt());
        KmsRequest head = request("POST", "/kmip", "", HEADERS, readUpTo((int) Math.min(length, START_BYTES)));
        KmsResponse answer = handler.answer(this, head, adapter -> {
            KmsRequest.requireAtMost(adapter.maxBodyBytes(head), length);
            reserve(length);
            return adapter.handle(head.withBody(readUpTo((int) length)));
        });
        write(answer.body(), (written, bytes) -> endPoint.write(written, bytes));
        return receivedBytes == length;
    }

    private byte[] readUpTo(int length) throws IOException {
        message = Arrays.copyOf(message, length);
        ByteBuffer buffer = ByteBuffer.wrap(message, 0, receivedBytes);
        while (receivedBytes < length) {
            int count = endPoint.fill(buffer);
            if (count < 0 || !hasTimeToRead()) {
                throw new IOException("the request was cut off");
            }
            if (count == 0) {
                Callback.Completable available = new Callback.Completable();
                endPoint.fillInterested(available);
                awaitInput(available);
            }
            receivedBytes += count;
        }
        return message;
    }

    @Override
    public void close() {
        Arrays.fill(message, (byte) 0);
        super.close();
    }
}
