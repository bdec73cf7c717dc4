package io.craton.hsm.ops.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Generates the manual pages and the completion scripts of a program from its commands. Used by bin/package. */
@Command(name = "command-reference")
public final class CommandReference implements Callable<Integer> {
    @Option(names = "--out", required = true, description = "Directory for NAME*.SECTION, NAME.bash and NAME.zsh.")
    private Path output = Path.of("");

    @Option(names = "--section", required = true)
    private int section;

    @Option(names = "--version", required = true)
    private String version = "";

    @Option(names = "--date", required = true)
    private LocalDate date = LocalDate.EPOCH;

    @Option(names = "--append", description = "Extra sections, in roff format, to append to the main manual page.")
    private List<Path> appendices = new ArrayList<>();

    @Parameters(
            arity = "1..*",
            description = "Classes with a public static method commandLine() that returns all commands. The first names"
                    + " the program; the others add their subcommands to it.")
    private List<Class<?>> programs = new ArrayList<>();

    private CommandReference() {}

    public static void main(String[] arguments) {
        System.exit(ProgramArguments.guarded(new CommandLine(new CommandReference()))
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, ReflectiveOperationException {
        CommandLine program = commandLine(programs.getFirst());
        for (Class<?> other : programs.subList(1, programs.size())) {
            commandLine(other).getSubcommands().forEach(program::addSubcommand);
        }
        StringBuilder appendix = new StringBuilder();
        for (Path file : appendices) {
            appendix.append(Files.readString(file));
        }
        Files.createDirectories(output);
        write(program.getCommandSpec(), new ManualPage(section, version, date), appendix.toString());
        String name = program.getCommandName();
        Files.writeString(output.resolve(name + ".bash"), AutoComplete.bash(name, program));
        Files.writeString(output.resolve(name + ".zsh"), ZshCompletion.of(program.getCommandSpec()));
        return ExitCode.OK;
    }

    private static CommandLine commandLine(Class<?> program) throws ReflectiveOperationException {
        return (CommandLine) program.getMethod("commandLine").invoke(null);
    }

    private void write(CommandSpec command, ManualPage page, String appendix) throws IOException {
        Files.writeString(output.resolve(page.fileName(command)), page.text(command, appendix));
        for (CommandSpec subcommand : ManualPage.subcommands(command)) {
            write(subcommand, page, "");
        }
    }
}
