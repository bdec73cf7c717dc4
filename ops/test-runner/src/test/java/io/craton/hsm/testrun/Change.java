package io.craton.hsm.testrun;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the test classes that a set of changed files can affect: those that use a changed class, directly or
 * indirectly. Integration tests run whole programs, so every production change affects them. Documents affect the tests
 * that mention them. Any other file affects all tests of its module.
 */
public final class Change {
    private static final Pattern JAVA = Pattern.compile("(.+)/src/(main|test)/java/(.+)\\.java");
    private static final Pattern DOCUMENT = Pattern.compile("docs/.*|[A-Z]+\\.md|LICENSE");

    private final Set<String> changedClasses = new HashSet<>();
    private final Set<String> changedModules = new HashSet<>();
    private boolean document;
    private boolean product;
    private boolean everything;

    /** By class: the classes it uses. Nested classes count as their outer class. */
    private final Map<String, Set<String>> uses = new HashMap<>();

    private final Set<String> readersOfDocuments = new HashSet<>();

    /**
     * @param files changed files, relative to the repository
     * @param modules directories of modules, relative to the repository; they have been built
     */
    Change(Path repository, Collection<String> files, List<String> modules) throws IOException {
        files.forEach(file -> add(file, modules));
        for (String module : modules) {
            readClasses(repository.resolve(module).resolve("target/classes"));
            readClasses(repository.resolve(module).resolve("target/test-classes"));
        }
    }

    private void add(String file, List<String> modules) {
        Matcher java = JAVA.matcher(file);
        if (java.matches()) {
            changedClasses.add(java.group(3));
            product |= java.group(2).equals("main");
        } else if (DOCUMENT.matcher(file).matches()) {
            document = true;
        } else {
            List<String> within = modules.stream()
                    .filter(module -> file.startsWith(module + "/"))
                    .toList();
            changedModules.addAll(within);
            product |= file.startsWith("bin/") || file.startsWith("ops/packaging/jvm/") || file.contains("/src/main/");
            everything |= within.isEmpty() && !file.startsWith("bin/");
        }
    }

    private void readClasses(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                read(ClassFile.of().parse(file));
            }
        }
    }

    private void read(ClassModel model) {
        String name = outer(model.thisClass().asInternalName());
        Set<String> used = uses.computeIfAbsent(name, _ -> new HashSet<>());
        for (PoolEntry entry : model.constantPool()) {
            switch (entry) {
                case ClassEntry other -> used.add(outer(other.asInternalName()));
                case Utf8Entry text
                when text.stringValue().matches("(\\.\\./)?docs(/.*)?|.*\\.md") -> readersOfDocuments.add(name);
                default -> {}
            }
        }
    }

    private static String outer(String internalName) {
        int nested = internalName.indexOf('$');
        return nested < 0 ? internalName : internalName.substring(0, nested);
    }

    /** @param module the directory of the test's module, relative to the repository */
    boolean affects(String module, TestClass test) {
        String name = test.name().replace('.', '/');
        if (everything || changedModules.contains(module)) {
            return true;
        }
        boolean reads = document && readersOfDocuments.contains(name);
        boolean runs = product && test.isIntegrationTest();
        return reads || runs || usesChangedClass(name);
    }

    private boolean usesChangedClass(String test) {
        Set<String> seen = new HashSet<>(Set.of(test));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            String name = open.remove();
            if (changedClasses.contains(name)) {
                return true;
            }
            uses.getOrDefault(name, Set.of()).stream().filter(seen::add).forEach(open::add);
        }
        return false;
    }
}
