package io.craton.hsm.ops;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The top-level classes under {@code src/main}. Reads sources, because class files lack the uses of constants. */
final class ProductionSources {
    private static final Pattern FULL_NAME = Pattern.compile("io\\.craton\\.hsm\\.[a-z0-9.]+[A-Z]\\w*");
    private static final Pattern SIMPLE_NAME = Pattern.compile("\\b[A-Z]\\w*");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (io\\.craton\\.hsm\\.[\\w.]+);");
    private static final Pattern COMMENT = Pattern.compile("(?ms)^ */\\*\\*.*?\\*/|^ *//[^\\n]*");

    /** By full name, without comments. */
    private final Map<String, String> sources = new HashMap<>();

    /** Main classes, and classes that a template or a configuration file names. */
    private final Set<String> entryPoints = new HashSet<>();

    ProductionSources() throws IOException {
        for (Path module : Repository.modules()) {
            Path main = module.resolve("src/main");
            if (Files.isDirectory(main)) {
                try (Stream<Path> all = Files.walk(main)) {
                    for (Path file : all.filter(Files::isRegularFile).toList()) {
                        add(main.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
                    }
                }
            }
        }
    }

    private void add(String path, String text) {
        if (!path.startsWith("java/")) {
            entryPoints.addAll(find(FULL_NAME, text));
        } else if (!path.endsWith("package-info.java")) {
            String name = path.replaceAll("^java/|\\.java$", "").replace('/', '.');
            sources.put(name, COMMENT.matcher(text).replaceAll(""));
            if (text.contains(" void main(")) {
                entryPoints.add(name);
            }
        }
    }

    /** The classes that no entry point uses, directly or through other classes. */
    Set<String> unreachable() {
        Set<String> left = new TreeSet<>(sources.keySet());
        Deque<String> reached = new ArrayDeque<>(entryPoints);
        while (!reached.isEmpty()) {
            String name = reached.pop();
            if (left.remove(name)) {
                reached.addAll(usedBy(name));
            }
        }
        return left;
    }

    /** May contain names that are no classes. An import counts only if the code uses it, and not just the Javadoc. */
    private Set<String> usedBy(String name) {
        String source = sources.getOrDefault(name, "");
        String code = IMPORT.matcher(source).replaceAll("");
        Set<String> words = new HashSet<>(find(SIMPLE_NAME, code));
        Set<String> used = new HashSet<>(find(FULL_NAME, code));
        IMPORT.matcher(source).results().map(it -> it.group(1)).forEach(imported -> {
            if (words.remove(imported.substring(imported.lastIndexOf('.') + 1))) {
                used.addAll(find(FULL_NAME, imported));
            }
        });
        String ownPackage = name.substring(0, name.lastIndexOf('.') + 1);
        words.forEach(word -> used.add(ownPackage + word));
        return used;
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
