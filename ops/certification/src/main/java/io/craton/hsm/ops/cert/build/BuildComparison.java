package io.craton.hsm.ops.cert.build;

import io.craton.hsm.formats.file.FileDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the artefacts of two builds of the same sources. */
public final class BuildComparison {
    /** Jars, the client library, its command-line tools and the node's class path file. */
    private static final Pattern ARTEFACT = Pattern.compile(
            "([a-z0-9-]+/){1,2}target/(.+\\.jar|native/libcraton_hsm\\.so|native/craton-(token|load)|classpath)");

    /**
     * @param path relative to the repository root
     * @param sha256 the hexadecimal digest in the first build; empty if only the second build has the file
     * @param differences one line per difference
     */
    public record Artefact(String path, String sha256, List<String> differences) {
        public boolean isSame() {
            return differences.isEmpty();
        }
    }

    private BuildComparison() {}

    /** Compares every artefact of either build, sorted by path. */
    public static List<Artefact> of(Path first, Path second) throws IOException {
        TreeSet<String> paths = new TreeSet<>(artefacts(first));
        paths.addAll(artefacts(second));
        List<Artefact> compared = new ArrayList<>();
        for (String path : paths) {
            compared.add(compare(path, first.resolve(path), second.resolve(path)));
        }
        return compared;
    }

    private static List<String> artefacts(Path build) throws IOException {
        try (Stream<Path> all = Files.walk(build)) {
            return all.map(file -> build.relativize(file).toString())
                    .filter(ARTEFACT.asMatchPredicate())
                    .toList();
        }
    }

    private static Artefact compare(String path, Path first, Path second) throws IOException {
        if (!Files.exists(first)) {
            return new Artefact(path, "", List.of("only in the second build"));
        }
        String digest = FileDigest.sha256(first);
        if (!Files.exists(second)) {
            return new Artefact(path, digest, List.of("only in the first build"));
        }
        return new Artefact(
                path,
                digest,
                digest.equals(FileDigest.sha256(second)) ? List.of() : FileDifference.explain(first, second));
    }
}
