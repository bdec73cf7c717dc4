package io.craton.hsm.ops.members;

import io.craton.hsm.crypto.seal.LoginSecrets;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The {@code removed} marker file in the data directory of a node that was removed from its cluster. It prevents the
 * node from restarting with stale data.
 */
public final class RemovalMarker {
    private static final String FILE = "removed";

    private final Path directory;

    public RemovalMarker(Path dataDirectory) {
        this.directory = dataDirectory;
    }

    public boolean exists() {
        return Files.exists(directory.resolve(FILE));
    }

    /**
     * Creates the file durably, and erases the login secrets, because the node will not learn of a logout. Call this
     * before the node exits.
     */
    public void create() throws IOException {
        try {
            LoginSecrets.eraseAll(directory.resolve(LoginSecrets.DIRECTORY));
        } finally {
            createFile();
        }
    }

    private void createFile() throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            Files.createFile(file);
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** The one-line error shown when a removed node is started. */
    public String message(String node) {
        return "node " + node + " was removed from the cluster; before you add it again, run: mv " + directory + " "
                + directory + ".removed, and renew its certificate";
    }
}
