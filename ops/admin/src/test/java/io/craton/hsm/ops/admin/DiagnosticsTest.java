package io.craton.hsm.ops.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the limits and the allow lists of a node's diagnostics. */
class DiagnosticsTest {
    @Test
    void theLogDropsItsOldestEntryAtTheLimit() {
        RecentLog log = new RecentLog();
        log.add("a".repeat(RecentLog.MAX_ENTRY_CHARS) + "z");
        for (int i = 1; i < RecentLog.MAX_CHARS / RecentLog.MAX_ENTRY_CHARS; i++) {
            log.add("b".repeat(RecentLog.MAX_ENTRY_CHARS));
        }
        assertThat(log.text()).startsWith("aaa").doesNotContain("z");

        log.add("c");

        assertThat(log.text()).startsWith("(earlier entries omitted: 1)\nbbb").endsWith("b\nc\n");
    }

    @Test
    void aThreadDumpSaysHowManyThreadsDidNotFit() {
        assertThat(ThreadDump.take()).contains("aThreadDumpSaysHowManyThreadsDidNotFit");
        assertThat(ThreadDump.take(1)).contains("(threads omitted: ").doesNotContain("\tat ");
    }

    @Test
    void showsOnlyJvmOptionsWithoutFreeText() {
        List<String> options = List.of(
                "-Xmx512m",
                "-XX:+UseG1GC",
                "-XX:MaxGCPauseMillis=30",
                "-Dhttps.proxyPassword=123456",
                "-XX:OnError=curl https://example.com/token",
                "-javaagent:agent.jar=key");

        assertThat(ProcessInfo.options(options))
                .isEqualTo("-Xmx512m\n-XX:+UseG1GC\n-XX:MaxGCPauseMillis=30\n(options omitted: 3)");
    }
}
