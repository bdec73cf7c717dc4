package io.craton.hsm.ops.cluster;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows a page of {@code docs/integrate} like a reader: writes the page's files and runs its commands.
 *
 * <p>A code block whose first line is a comment with a path is the content of that file. Other blocks are run if they
 * are marked {@code sh}, and ignored otherwise.
 */
public record Guide(ProgramHost host, String text) {
    /** Headings that most pages have. */
    public static final String SET_UP = "Set up";

    public static final String CHECK = "Check that it works";

    static final String ADMIN = "craton-admin ";

    private static final Path PAGES = Repository.resolve("docs/integrate");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");
    private static final Pattern FILE = Pattern.compile("(?:#|;|//) (/?[\\w./-]+\\.\\w+)\n");

    /** @param page such as {@code nginx.md}, or {@code vpn.md#openvpn} for the section of one program */
    public static Guide read(ProgramHost host, String page) throws IOException {
        String[] parts = page.split("#", 2);
        String text = Files.readString(PAGES.resolve(parts[0]));
        return new Guide(host, host.place(parts.length == 1 ? text : asPage(text, parts[1])));
    }

    /** A section, with its headings one level higher. */
    private static String asPage(String text, String anchor) {
        return Stream.of(text.split("(?m)^(?=## )"))
                .filter(section ->
                        anchor.equals(anchor(section.lines().findFirst().orElse(""))))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the page has no section " + anchor))
                .replaceAll("(?m)^#(#+ )", "$1");
    }

    private static String anchor(String heading) {
        return heading.replaceAll("^#+ |[^\\w -]", "").replace(' ', '-').toLowerCase(Locale.ROOT);
    }

    /** The same page with an example value replaced. */
    public Guide with(String example, Object actual) {
        if (!text.contains(example)) {
            throw new AssertionError("the page does not say " + example);
        }
        // The random name of the host's directory may contain the example, such as a port number.
        String root = host.root().toString();
        return new Guide(
                host,
                Stream.of(text.split(Pattern.quote(root), -1))
                        .map(part -> part.replace(example, actual.toString()))
                        .collect(Collectors.joining(root)));
    }

    /** Writes the files of a section, runs its commands, which must succeed, and returns their output. */
    public String follow(String heading) throws IOException {
        return follow(heading, ProgramHost.DEADLINE);
    }

    /** The same with a deadline for each block of commands. */
    public String follow(String heading, Duration deadline) throws IOException {
        StringBuilder said = new StringBuilder();
        for (MatchResult block : blocks(heading)) {
            if (!writeFile(block) && isCommand(block)) {
                said.append(host.run(block.group(2), deadline));
            }
        }
        return said.toString();
    }

    /** The blocks of a section in which an operator and the program's administrator take turns. */
    public GuideSteps steps(String heading) {
        return new GuideSteps(
                host, blocks(heading).stream().map(block -> block.group(2)).toList());
    }

    /** Writes a section's files and starts its last command block, which runs a server. */
    public Process start(String heading) throws IOException {
        List<MatchResult> blocks = blocks(heading);
        for (MatchResult block : blocks.subList(0, blocks.size() - 1)) {
            writeFile(block);
        }
        return host.start("bash", "-euc", blocks.getLast().group(2));
    }

    /** The commands of a section that an operator runs, without the name of the program. */
    public List<String> adminCommands(String heading) {
        return blocks(heading).stream()
                .flatMap(block -> block.group(2).lines())
                .filter(line -> line.startsWith(ADMIN))
                .map(line -> line.substring(ADMIN.length()))
                .toList();
    }

    private List<MatchResult> blocks(String heading) {
        Matcher section = Pattern.compile("(?ms)^## " + Pattern.quote(heading) + "\n(.*?)(?=^## |\\z)")
                .matcher(text);
        if (!section.find()) {
            throw new AssertionError("the page has no section " + heading);
        }
        return BLOCK.matcher(section.group(1)).results().toList();
    }

    private static boolean isCommand(MatchResult block) {
        return block.group(1).equals("sh");
    }

    private boolean writeFile(MatchResult block) throws IOException {
        Matcher file = FILE.matcher(block.group(2));
        if (isCommand(block) || !file.lookingAt()) {
            return false;
        }
        Path path = host.root().resolve(file.group(1));
        Files.createDirectories(path.getParent());
        Files.writeString(path, block.group(2));
        return true;
    }
}
