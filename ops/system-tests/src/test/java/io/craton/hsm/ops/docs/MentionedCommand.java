package io.craton.hsm.ops.docs;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command line of one of our programs in a text.
 *
 * @param isComplete whether it is meant to be run as it stands, rather than named in a sentence
 */
record MentionedCommand(String program, List<String> arguments, boolean isComplete) {
    /** The name is also that of a section in configuration files, and begins the labels in our formats. */
    private static final String PROGRAM = "(?:bin/)?(craton-admin|craton-hsm) (?!\\{|\\w+ v\\d)";

    private static final String WORD = "(?:\\$\\([^)]*\\)|\"(?:\\$\\([^)]*\\)|[^\"])*\"|'[^']*'|[^\\s\"'|;&<>()#])+";
    private static final String ARGUMENTS = "((?: *(?!\\d>)" + WORD + ")*)";

    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^ *```(?:sh)?\n.*?^ *```|^ *```\\w+\n.*?^ *```|(?<=\n\n)(?: {4}[^\n]*\n)+");
    private static final Pattern IN_BLOCK =
            Pattern.compile("(?m)(?:^ *|\\$ |sudo |[|;&{(] *| -- )" + PROGRAM + ARGUMENTS);
    private static final Pattern IN_PROSE = Pattern.compile("`(?:sudo )?" + PROGRAM + ARGUMENTS);
    private static final Pattern IN_MESSAGE =
            Pattern.compile("(?:'|\\\\\")(?:sudo )?" + PROGRAM + "([a-z][a-z -]*)(?:'|\\\\\")");

    /** The commands in the code blocks and code spans of a page. */
    static Stream<MentionedCommand> inMarkdown(String page) {
        Stream<MentionedCommand> blocks = BLOCK.matcher(page)
                .results()
                .flatMap(block ->
                        IN_BLOCK.matcher(block.group().replace("\\\n", " ")).results())
                .map(match -> of(match, true));
        Stream<MentionedCommand> spans = Pattern.compile("`[^`]+`")
                .matcher(BLOCK.matcher(page).replaceAll(""))
                .results()
                .map(span -> span.group().replaceAll("\\s+", " ").replaceFirst("`$", ""))
                .flatMap(span -> IN_PROSE.matcher(span).results())
                .map(match -> of(match, false));
        return Stream.concat(blocks, spans);
    }

    /** The commands that the string literals of a source file quote. */
    static Stream<MentionedCommand> inJava(String source) {
        return IN_MESSAGE
                .matcher(source.replaceAll("\"\\s*\\+ \"", ""))
                .results()
                .map(match -> of(match, false));
    }

    private static MentionedCommand of(MatchResult match, boolean isComplete) {
        List<String> words = Pattern.compile(WORD)
                .matcher(match.group(2))
                .results()
                .map(MatchResult::group)
                .toList();
        // These stand for any number of arguments.
        List<String> known = words.stream()
                .takeWhile(word -> !word.matches("\"\\$@\"|\\$\\w+|\\.\\.\\.|COMMAND"))
                .map(word -> word.replaceAll("[\"']", ""))
                .toList();
        return new MentionedCommand(match.group(1), known, isComplete && known.size() == words.size());
    }

    @Override
    public String toString() {
        return program + " " + String.join(" ", arguments);
    }
}
