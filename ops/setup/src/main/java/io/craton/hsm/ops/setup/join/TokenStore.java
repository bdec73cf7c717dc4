package io.craton.hsm.ops.setup.join;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The records of the join tokens, one file each, next to the keys of the CAs. Changes are atomic and durable. Writers
 * hold the lock of the {@link Cluster}; readers need not.
 */
final class TokenStore {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String EXTENSION = ".json";

    private final Path directory;

    TokenStore(Installation installation) {
        this.directory = installation.secrets().resolve("join-tokens");
    }

    /** @param id may come from anyone */
    Optional<TokenRecord> find(String id) {
        if (!JoinToken.isId(id) || !Files.exists(file(id))) {
            return Optional.empty();
        }
        try {
            return Optional.of(JSON.readValue(SafeFiles.read(file(id)), TokenRecord.class));
        } catch (IOException e) {
            throw new SetupException(file(id) + " is damaged; delete it, which invalidates the token", e);
        }
    }

    /** In the order in which they expire. */
    List<TokenRecord> all() {
        return SafeFiles.list(directory).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(EXTENSION))
                .flatMap(name -> find(name.substring(0, name.length() - EXTENSION.length())).stream())
                .sorted(Comparator.comparing(TokenRecord::expires))
                .toList();
    }

    TokenRecord save(TokenRecord token) {
        SafeFiles.directory(directory, FileAccess.PRIVATE);
        try {
            SafeFiles.write(file(token.id()), JSON.writeValueAsBytes(token), FileAccess.PRIVATE);
            return token;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void delete(TokenRecord token) {
        SafeFiles.delete(file(token.id()));
    }

    private Path file(String id) {
        return directory.resolve(id + EXTENSION);
    }
}
