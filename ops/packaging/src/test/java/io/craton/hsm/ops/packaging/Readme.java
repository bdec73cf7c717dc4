package io.craton.hsm.ops.packaging;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** All commands of README.md, in the groups in which {@link ReadmeIT} runs them. */
record Readme(String start, String tests, String demonstration, String packaging, String installation) {
    private static final Pattern BLOCK =
            Pattern.compile("(?m)^ *(```|~~~)(?<language>.*)\n(?<text>(?s:.*?))^ *\\1|(?<=\n\n) {4}.*");

    static String text() throws IOException {
        return Files.readString(Repository.resolve("README.md"));
    }

    /** Fails if the page has a block that belongs to no group. */
    static Readme parse(String page) {
        List<String> blocks = BLOCK.matcher(page)
                .results()
                .filter(block -> !"mermaid".equals(block.group("language")))
                .map(block -> block.group("text") == null ? block.group() : block.group("text"))
                .toList();
        if (blocks.size() != 4) {
            throw new AssertionError("ReadmeIT must run every block of README.md, but knows only four: " + blocks);
        }
        String[] first = blocks.getFirst().split("\n", 2);
        return new Readme(first[0], first[1], blocks.get(1), blocks.get(2), blocks.get(3));
    }
}
