package io.craton.hsm.ops.packaging;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.feature.BuildLevel;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/** This build with a lower version and level. It stands in for the previous release until there is one. */
final class OlderBuild {
    static final int LEVEL = BuildLevel.get() - 1;

    private OlderBuild() {}

    /** Builds the Debian package of the node. */
    static Path nodePackage() throws IOException {
        Path root = Packages.DIRECTORY.resolve("older");
        Path original = Packages.deb("node-deb", "--version", "0.0.1");
        Result.of("dpkg-deb", "--raw-extract", original.toString(), root.toString())
                .succeeds();
        Path installation = root.resolve("usr/lib/craton-hsm");
        try (DirectoryStream<Path> jars =
                Files.newDirectoryStream(installation.resolve("lib"), "cluster-core-domain-*.jar")) {
            lowerLevel(jars.iterator().next());
        }
        // The start-up cache of the unchanged jars does not fit.
        Files.writeString(installation.resolve("build-id"), "0".repeat(16) + "\n");
        Files.deleteIfExists(root.resolve("DEBIAN/md5sums"));
        Path deb = Packages.DIRECTORY.resolve("craton-hsm-node-older.deb");
        Result.of("dpkg-deb", "--root-owner-group", "-Znone", "--build", root.toString(), deb.toString())
                .succeeds();
        return deb;
    }

    private static void lowerLevel(Path jar) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.writeString(content.getPath("io/craton/hsm/core/feature/build-level"), LEVEL + "\n");
        }
        Result.of(Repository.resolve("bin/craton-integrity").toString(), jar.toString())
                .succeeds();
        Result.of("chmod", "644", jar.toString(), jar + ".hmac").succeeds();
    }
}
