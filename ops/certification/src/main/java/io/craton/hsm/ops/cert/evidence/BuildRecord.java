package io.craton.hsm.ops.cert.evidence;

import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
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
    private static final String CORE = "lib/cluster-core-domain";
    static final String PROVIDER = "provider.jar";
    static final String LIBRARY = "pkcs11-gateway/client/target/native/libcraton_hsm.so";

    public record Entry(String path, long bytes, String sha256) {}

    /** @throws IOException if the repository has not been built */
    public static BuildRecord of(Path repository, Validation validation) throws IOException {
        Path program = repository.resolve(PROGRAM);
        Path jar = ownJar(repository, "ops-node");
        List<Path> files = new ArrayList<>(List.of(jar, repository.resolve(LIBRARY)));
        for (String library : libraries(program)) {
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

    /**
     * The jar of a module in the version of the last build. Those of earlier versions can still be next to it.
     *
     * @param name relative to the node's build directory, such as {@code lib/crypto-backend-module}
     */
    static Path ownJar(Path repository, String name) throws IOException {
        Path program = repository.resolve(PROGRAM);
        return libraries(program).stream()
                .filter(library -> library.startsWith(CORE))
                .map(library -> program.resolve(name + library.substring(CORE.length())))
                .findFirst()
                .orElseThrow(() -> new NoSuchFileException(program.resolve(CORE).toString()));
    }

    private static List<String> libraries(Path program) throws IOException {
        return List.of(Files.readString(program.resolve("classpath")).strip().split(":"));
    }

    private static String jdk(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            String jdk = file.getManifest().getMainAttributes().getValue("Build-Jdk-Spec");
            return jdk == null ? "" : jdk;
        }
    }
}
