package io.craton.hsm.testrun;

import java.nio.file.Path;
import java.util.List;

/**
 * Which test classes run.
 *
 * @param names modules by their directory or its parent, and classes by simple name; none means all
 * @param method the only method to run of the one class that is named, or empty
 * @param tier a class that is named runs completely, in any tier
 */
record Selection(List<String> names, String method, Tier tier) {
    static Selection of(List<String> names, Tier tier) {
        if (names.size() == 1 && names.getFirst().contains("#")) {
            String[] words = names.getFirst().split("#", 2);
            return new Selection(List.of(words[0]), words[1], tier);
        }
        return new Selection(List.copyOf(names), "", tier);
    }

    boolean includes(String module, TestClass test) {
        boolean chosen = names.isEmpty() || names.stream().anyMatch(Path.of(module)::startsWith);
        return names.contains(test.simpleName()) || (chosen && tier.includes(test.tier()));
    }

    /** The tags of the methods of this class that do not run. */
    List<String> excludedTags(TestClass test) {
        return names.contains(test.simpleName()) ? List.of() : tier.excludedTags();
    }
}
