package io.craton.hsm.ops.rest;

import static java.util.Objects.requireNonNull;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The Javadoc of the types in some source folders, as Markdown. */
final class SourceDocumentation {
    private static final Pattern PARAMETER = Pattern.compile("@param (\\w+) ");

    /** By the qualified name of a type, of a field or enum constant, or of a record component. */
    private final Map<String, String> texts = new HashMap<>();

    SourceDocumentation(List<Path> folders) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            for (Path folder : folders) {
                try (Stream<Path> all = Files.walk(folder)) {
                    var sources = files.getJavaFileObjectsFromPaths(
                            all.filter(it -> it.toString().endsWith(".java")).toList());
                    read((JavacTask) compiler.getTask(null, files, null, null, null, sources));
                }
            }
        }
    }

    Optional<String> of(Class<?> type) {
        return Optional.ofNullable(texts.get(type.getCanonicalName()));
    }

    Optional<String> of(Class<?> type, String member) {
        return Optional.ofNullable(texts.get(type.getCanonicalName() + "." + member));
    }

    private void read(JavacTask task) throws IOException {
        Trees trees = Trees.instance(task);
        for (CompilationUnitTree file : task.parse()) {
            new TreePathScanner<@Nullable Void, String>() {
                @Override
                public @Nullable Void visitClass(ClassTree type, String outer) {
                    String name = outer + "." + type.getSimpleName();
                    add(name, trees.getDocComment(getCurrentPath()));
                    return super.visitClass(type, name);
                }

                @Override
                public @Nullable Void visitVariable(VariableTree field, String type) {
                    add(type + "." + field.getName(), trees.getDocComment(getCurrentPath()));
                    return null;
                }
            }.scan(file, requireNonNull(file.getPackageName()).toString());
        }
    }

    private void add(String name, @Nullable String javadoc) {
        if (javadoc == null) {
            return;
        }
        String[] parts = PARAMETER.splitWithDelimiters(markdown(javadoc), -1);
        put(name, parts[0]);
        for (int i = 1; i < parts.length; i += 2) {
            put(name + "." + PARAMETER.matcher(parts[i]).replaceFirst("$1"), parts[i + 1]);
        }
    }

    private void put(String name, String text) {
        String sentence = text.strip();
        if (!sentence.isEmpty()) {
            texts.put(
                    name,
                    Character.toUpperCase(sentence.charAt(0))
                            + sentence.substring(1)
                            + (sentence.endsWith(".") ? "" : "."));
        }
    }

    private static String markdown(String javadoc) {
        return javadoc.replaceAll("\\s+", " ")
                .replaceAll("\\{@(?:code|link) #?((?:[^{}]|\\{[^{}]*})*)}", "`$1`")
                .replace(" <p>", "\n\n");
    }
}
