package io.craton.hsm.ops.api.status;

import io.craton.hsm.core.outbound.Deadline;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;

/** Reads a node's status from its status socket. */
public final class StatusClient {
    /** Far larger than the report of a node with the maximum number of groups and slots. */
    static final int MAX_REPORT_BYTES = 64 * 1024;

    private StatusClient() {}

    /**
     * Returns the report of the node that listens on {@code socket}.
     *
     * @throws IOException if the connection fails, or the response is invalid or not complete within {@code deadline}
     */
    public static NodeReport ask(Path socket, Duration deadline) throws IOException {

        byte[] report = Deadline.within(deadline, it -> {
            try (SocketChannel channel = it.connect(socket)) {
                return Channels.newInputStream(channel).readNBytes(MAX_REPORT_BYTES + 1);
            }
        });
        if (report.length > MAX_REPORT_BYTES) {
            throw new IOException("the report is longer than " + MAX_REPORT_BYTES + " bytes");
        }
        return ReportJson.decode(report);
    }
}
