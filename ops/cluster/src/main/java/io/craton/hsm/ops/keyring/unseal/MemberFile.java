package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.actors.system.NodeAddress;
import io.craton.hsm.formats.file.CheckedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The members as a node last knew them, for the time when it is sealed and has no replica open. Each line has the name,
 * host and actor port of one.
 */
public record MemberFile(Path dataDirectory) {
    private static final int MAX_BYTES = 16 << 10;

    private Path path() {
        return dataDirectory.resolve("unseal-members");
    }

    public void write(List<NodeAddress> members) throws IOException {
        new CheckedFile(path())
                .write(members.stream()
                        .map(node -> node.name() + " " + node.host() + " " + node.actorPort() + "\n")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Empty if the node has never written the file, or it is damaged. */
    public Optional<List<NodeAddress>> read() throws IOException {
        Optional<byte[]> content = new CheckedFile(path()).read(MAX_BYTES);
        if (content.isEmpty()) {
            return Optional.empty();
        }
        List<NodeAddress> members = new ArrayList<>();
        for (String line :
                new String(content.get(), StandardCharsets.UTF_8).lines().toList()) {
            String[] fields = line.split(" ", -1);
            members.add(new NodeAddress(fields[0], fields[1], Integer.parseInt(fields[2])));
        }
        return Optional.of(members);
    }

    /** Call when the node founds a new cluster, so that it sends no secret to the former members. */
    public void delete() throws IOException {
        Files.deleteIfExists(path());
    }
}
