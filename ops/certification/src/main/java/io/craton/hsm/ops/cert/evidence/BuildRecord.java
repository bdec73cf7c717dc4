package io.craton.hsm.ops.cert.evidence;

import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The files of a build, with their digests.
 *
 * @param certificate the validation statement
 * @param version the program version
 * @param jdk the Java release used for the build, from the jar's manifest
 * @param files every file that a node or an application loads, relative to the repository
 */
public record BuildRecord(String certificate, String version, String jdk, List<Entry> files) {
    private static final String PROGRAM = "ops/node/target";
    static final String PROVIDER = "provider.jar";
    static final String LIBRARY = "pkcs11-gateway/client/target/native/libcraton_hsm.so";

    public record Entry(String path, long bytes, String sha256) {}

    /** @throws IOException if the repository has not been built */
    public static BuildRecord of(Path repository, Validation validation) throws IOException {
        Path program = repository.resolve(PROGRAM);
        // [!s] excludes the jar of tests.
        Path jar = only(program, "ops-node-*[!s].jar");
        List<Path> files = new ArrayList<>(List.of(jar, repository.resolve(LIBRARY)));
        for (String library :
                Files.readString(program.resolve("classpath")).strip().split(":")) {
            files.add(program.resolve(library));
        }
        backends(repository).forEach(backend -> files.add(backend.resolve(PROVIDER)));
        List<Entry> entries = new ArrayList<>();
        for (Path file : files.stream().sorted().toList()) {
            entries.add(new Entry(repository.relativize(file).toString(), Files.size(file), FileDigest.sha256(file)));
        }
        return new BuildRecord(validation.statement(), ProgramVersion.number(), jdk(jar), entries);
    }

    /** The backend directories, sorted by name. Each contains a {@link #PROVIDER}. */
    static List<Path> backends(Path repository) throws IOException {
        try (Stream<Path> backends = Files.list(repository.resolve("crypto-backend/module/target/backends"))) {
            return backends.sorted().toList();
        }
    }

    static Path only(Path directory, String pattern) throws IOException {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, pattern)) {
            for (Path file : found) {
                return file;
            }
        }
        throw new NoSuchFileException(directory.resolve(pattern).toString());
    }

    private static String jdk(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            String jdk = file.getManifest().getMainAttributes().getValue("Build-Jdk-Spec");
            return jdk == null ? "" : jdk;
        }
    }
}
