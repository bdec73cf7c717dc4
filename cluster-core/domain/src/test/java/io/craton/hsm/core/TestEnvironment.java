package io.craton.hsm.core;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Prepares every JVM that runs tests, whether {@code bin/test}, Maven or an IDE has started it. */
public final class TestEnvironment implements LauncherSessionListener {
    /** How long a test waits for a condition by default. Only a failing test waits this long. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** The beginnings of the environment variables that configure tests; {@code bin/test --help} lists them. */
    private static final List<String> TEST_SETTINGS = List.of(
            "CRATON_VECTORS",
            "CRATON_ACVPTOOL",
            "CRATON_PACKAGE_CACHE",
            "CRATON_PROGRAM_CACHE",
            "CRATON_FUZZ_",
            "CRATON_NODE_JAVA_OPTS",
            "CRATON_NO_BUILD");

    /** After {@code eval "$(bin/craton env)"}, other variables would send tests to the user's own cluster. */
    public static boolean isAllowed(String variable) {
        return !variable.startsWith("CRATON_") || TEST_SETTINGS.stream().anyMatch(variable::startsWith);
    }

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        List<String> refused = System.getenv().keySet().stream()
                .filter(name -> !isAllowed(name))
                .sorted()
                .toList();
        if (!refused.isEmpty()) {
            throw new IllegalStateException(
                    "Tests could change your own cluster. Use a new shell, or run: unset " + String.join(" ", refused));
        }
        Awaitility.setDefaultTimeout(PATIENCE);
    }
}
