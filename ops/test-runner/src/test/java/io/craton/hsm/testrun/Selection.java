package io.craton.hsm.testrun;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Which test classes run.
 *
 * @param names modules by their directory or its parent, and classes by simple name; none means all
 * @param method the only method to run of the one class that is named, or empty
 * @param tier a class that is named runs completely, in any tier and part
 */
record Selection(List<String> names, String method, Tier tier, Set<Part> parts) {
    static Selection of(List<String> names, Tier tier, Set<Part> parts) {
        if (names.size() == 1 && names.getFirst().contains("#")) {
            String[] words = names.getFirst().split("#", 2);
            return new Selection(List.of(words[0]), words[1], tier, parts);
        }
        return new Selection(List.copyOf(names), "", tier, parts);
    }

    boolean includes(String module, TestClass test) {
        boolean chosen = names.isEmpty() || names.stream().anyMatch(Path.of(module)::startsWith);
        return names.contains(test.simpleName())
                || (chosen && tier.includes(test.tier()) && parts.contains(Part.of(test)));
    }

    /** The tags of the methods of this class that do not run. */
    List<String> excludedTags(TestClass test) {
        return names.contains(test.simpleName()) ? List.of() : tier.excludedTags();
    }
}
