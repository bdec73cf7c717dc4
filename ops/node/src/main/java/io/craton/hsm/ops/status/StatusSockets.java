package io.craton.hsm.ops.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Nodes that a service manager runs. Only their status sockets are known. */
public record StatusSockets(List<Path> sockets) implements LocalNodes {
    @Override
    public List<NodeReport> reports() {
        return sockets.stream().map(StatusSockets::report).toList();
    }

    /** Always false, because the service manager may be about to start the node. */
    @Override
    public boolean hasExited(NodeReport report) {
        return false;
    }

    /** A node that does not respond is named after the socket's directory, which systemd names after the service. */
    private static NodeReport report(Path socket) {
        try {
            return StatusClient.ask(socket, ClusterHome.ANSWER_DEADLINE);
        } catch (IOException e) {
            Path directory = socket.toAbsolutePath().resolveSibling("");
            return NodeReport.down(String.valueOf(directory.getFileName()), 0, reason(socket, e), "-");
        }
    }

    private static String reason(Path socket, IOException failure) {
        if (Files.notExists(socket)) {
            return socket + " does not exist; start the service, or see its log with \"journalctl -u 'craton-hsm*'\"";
        }
        if (!Files.isWritable(socket)) {
            return "you have no permission to use " + socket + "; run this command as root";
        }
        return "no response from " + socket + ": " + failure.getMessage();
    }
}
