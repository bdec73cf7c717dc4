package io.craton.hsm.ops.admin;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Facts about this JVM and its operating system. Only the listed facts are read: the environment, other system properties
 * and JVM options with free text can contain secrets.
 */
public final class ProcessInfo {
    private static final List<String> PROPERTIES = List.of(
            "java.vendor", "java.runtime.version", "java.vm.name", "java.vm.info", "os.name", "os.version", "os.arch");

    /** JVM options that are a switch or have a number as their value. */
    private static final Pattern SHOWN_OPTION =
            Pattern.compile("-XX:[+-]\\w+|(-X(ms|mx|ss)|-XX:\\w+=)[0-9.]{1,12}[kKmMgG]?");

    private static final List<SystemFile> FILES = List.of(
            new SystemFile("/etc/os-release", "PRETTY_NAME="),
            new SystemFile("/proc/loadavg", ""),
            new SystemFile("/proc/meminfo", "MemTotal|MemAvailable|SwapTotal|SwapFree"),
            new SystemFile("/proc/pressure/cpu", ""),
            new SystemFile("/proc/pressure/io", ""),
            new SystemFile("/proc/pressure/memory", ""),
            new SystemFile("/proc/self/status", "VmRSS|VmHWM|VmLck|VmSwap|Threads|FDSize|NoNewPrivs|Seccomp|CapEff"),
            new SystemFile("/proc/self/limits", "Limit|Max (core file size|processes|open files|locked memory)"));

    /** @param lineStart a regular expression for the beginning of the lines to show */
    private record SystemFile(String name, String lineStart) {
        String read() {
            Pattern shown = Pattern.compile(lineStart);
            try {
                return Files.readAllLines(Path.of(name)).stream()
                        .filter(line -> shown.matcher(line).lookingAt())
                        .collect(Collectors.joining("\n"));
            } catch (IOException e) {
                return unavailable(e);
            }
        }
    }

    private ProcessInfo() {}

    public static String describe(Path dataDirectory) {
        StringBuilder text = new StringBuilder(section("JVM", jvm()))
                .append(section(
                        "JVM options",
                        options(ManagementFactory.getRuntimeMXBean().getInputArguments())))
                .append(section("File system of the data directory", disk(dataDirectory)));
        FILES.forEach(file -> text.append(section(file.name(), file.read())));
        return text.toString();
    }

    private static String section(String title, String lines) {
        return "[" + title + "]\n" + lines + "\n\n";
    }

    private static String jvm() {
        Stream<String> properties = PROPERTIES.stream().map(name -> name + ": " + System.getProperty(name));
        Stream<String> usage = Stream.of(
                "processors: " + Runtime.getRuntime().availableProcessors(),
                "uptime: " + ManagementFactory.getRuntimeMXBean().getUptime() / 1_000 + " s",
                "heap: " + ManagementFactory.getMemoryMXBean().getHeapMemoryUsage(),
                "non-heap: " + ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage());
        Stream<String> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .map(it -> it.getName() + ": " + it.getCollectionCount() + " collections in " + it.getCollectionTime()
                        + " ms");
        return Stream.of(properties, usage, collectors).flatMap(lines -> lines).collect(Collectors.joining("\n"));
    }

    static String options(List<String> all) {
        List<String> shown =
                all.stream().filter(SHOWN_OPTION.asMatchPredicate()).toList();
        return String.join("\n", shown) + "\n(options omitted: " + (all.size() - shown.size()) + ")";
    }

    private static String disk(Path directory) {
        try {
            FileStore store = Files.getFileStore(directory);
            return "type: " + store.type() + "\nread-only: " + store.isReadOnly() + "\nsize: "
                    + (store.getTotalSpace() >> 20) + " MiB\navailable: " + (store.getUsableSpace() >> 20) + " MiB";
        } catch (IOException e) {
            return unavailable(e);
        }
    }

    private static String unavailable(IOException failure) {
        return "(unavailable: " + failure.getClass().getSimpleName() + ")";
    }
}
