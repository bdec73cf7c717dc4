package io.craton.hsm.testrun;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A compiled test class.
 *
 * @param module the directory of its module
 * @param tags the JUnit tags of the class itself, not those of its methods
 */
record TestClass(Path module, String name, Set<String> tags) {
    private static final Pattern FILE = Pattern.compile("[^$]*(Test|IT)\\.class");
    private static final String TAG = "Lorg/junit/jupiter/api/Tag;";
    private static final String TAGS = "Lorg/junit/jupiter/api/Tags;";

    /** These modules have no actors, leases or elections. */
    private static final List<String> COMPUTING_MODULES =
            List.of("cluster-core/domain", "crypto-backend/module", "ops/certification");

    /** Which cluster a class needs: none, the one that all test classes of a run share, or its own. */
    enum Cluster {
        /** Needs no cluster. */
        UNUSED,
        /** Uses the shared one beside other classes and leaves every node running. */
        SHARED,
        /** Stops or reconfigures nodes, so no other class uses it meanwhile. */
        EXCLUSIVE,
        /** Starts a single node, which needs no elections, so two such classes can run together. */
        OWN_NODE,
        /** Starts a cluster of its own. Other classes beside it would delay its elections until tests fail. */
        OWN
    }

    /** All test classes of a module, which has been built. */
    static List<TestClass> of(Path module) {
        Path classes = module.resolve("target").resolve("test-classes");
        try (Stream<Path> files = Files.walk(classes)) {
            return files.filter(file ->
                            FILE.matcher(String.valueOf(file.getFileName())).matches())
                    .sorted()
                    .flatMap(file -> read(module, file).stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<TestClass> read(Path module, Path file) {
        try {
            ClassModel model = ClassFile.of().parse(file);
            if (model.flags().has(AccessFlag.ABSTRACT)) {
                return Optional.empty();
            }
            Set<String> tags = new HashSet<>();
            model.findAttribute(Attributes.runtimeVisibleAnnotations())
                    .ifPresent(all -> all.annotations().forEach(annotation -> addTags(annotation, tags)));
            return Optional.of(
                    new TestClass(module, model.thisClass().asInternalName().replace('/', '.'), Set.copyOf(tags)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addTags(Annotation annotation, Set<String> tags) {
        String type = annotation.className().stringValue();
        if (!type.equals(TAG) && !type.equals(TAGS)) {
            return;
        }
        addTags(annotation.elements().getFirst().value(), tags);
    }

    private static void addTags(AnnotationValue value, Set<String> tags) {
        switch (value) {
            case AnnotationValue.OfString tag -> tags.add(tag.stringValue());
            case AnnotationValue.OfArray several -> several.values().forEach(each -> addTags(each, tags));
            case AnnotationValue.OfAnnotation one -> addTags(one.annotation(), tags);
            default -> throw new IllegalArgumentException("a tag is a string: " + value);
        }
    }

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Whether it runs processes, browsers or clusters, and so takes long and mostly waits. */
    boolean isIntegrationTest() {
        return name.endsWith("IT");
    }

    /** Whether it keeps a processor busy, and does not depend on timers. */
    boolean computes() {
        return !isIntegrationTest()
                && (COMPUTING_MODULES.stream().anyMatch(module::endsWith)
                        || name.endsWith("ConformanceTest")
                        || name.endsWith("SimulationTest"));
    }

    /** The default tier has only the shared cluster. */
    Tier tier() {
        if (tags.contains(Tier.LONG.tag())) {
            return Tier.LONG;
        }
        return tags.contains(Tier.FULL.tag()) || hasOwnNodes() ? Tier.FULL : Tier.DEFAULT;
    }

    Cluster cluster() {
        if (tags.contains("faults")) {
            return Cluster.EXCLUSIVE;
        }
        if (tags.contains("own-cluster")) {
            return Cluster.OWN;
        }
        if (tags.contains("own-node")) {
            return Cluster.OWN_NODE;
        }
        return tags.contains("cluster") ? Cluster.SHARED : Cluster.UNUSED;
    }

    boolean hasOwnNodes() {
        return cluster() == Cluster.OWN || cluster() == Cluster.OWN_NODE;
    }

    /** How many classes of its kind run together on two cores. */
    int classesAtOnce() {
        return switch (cluster()) {
            case UNUSED, SHARED -> 3;
            case OWN_NODE -> 2;
            case EXCLUSIVE, OWN -> 1;
        };
    }

    /** Where the output and the results of its latest run are. */
    Path reports() {
        return module.resolve("target").resolve("test-reports").resolve(name);
    }
}
