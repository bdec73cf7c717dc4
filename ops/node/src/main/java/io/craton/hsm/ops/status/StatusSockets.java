package io.craton.hsm.ops.status;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.api.status.StatusClient;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Nodes that a service manager runs. Only their status sockets are known. */
public record StatusSockets(List<Path> sockets) implements LocalNodes {
    @Override
    public List<NodeReport> reports() throws IOException {
        List<NodeReport> reports = new ArrayList<>();
        for (Path socket : sockets) {
            reports.add(report(socket));
        }
        return List.copyOf(reports);
    }

    /** Always false, because the service manager may be about to start the node. */
    @Override
    public boolean hasExited(NodeReport report) {
        return false;
    }

    /** A node that does not respond is named after the socket's directory, which systemd names after the service. */
    private static NodeReport report(Path socket) throws IOException {
        try {
            return StatusClient.ask(socket, ClusterHome.ANSWER_DEADLINE);
        } catch (IOException e) {
            if (isForbidden(socket)) {
                // Nothing is known about the node, so it must not be shown as down.
                throw new IOException("you have no permission to use " + socket + "; run this command as root", e);
            }
            Path directory = socket.toAbsolutePath().resolveSibling("");
            return NodeReport.down(String.valueOf(directory.getFileName()), 0, reason(socket, e), "-");
        }
    }

    private static boolean isForbidden(Path socket) {
        try {
            socket.getFileSystem().provider().checkAccess(socket, AccessMode.WRITE);
            return false;
        } catch (IOException e) {
            return e instanceof AccessDeniedException;
        }
    }

    private static String reason(Path socket, IOException failure) {
        if (Files.notExists(socket)) {
            return socket + " does not exist; start the service, or see its log with \"journalctl -u 'craton-hsm*'\"";
        }
        return "no response from " + socket + ": " + failure.getMessage();
    }
}
