package io.craton.hsm.gateway.library;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import io.craton.hsm.gateway.library.NativeTests.Suite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client library tests that are worth running under a slow memory or lock checker. */
@Tag("long")
@Tag("full")
final class CheckedLibraryTest {
    private static final Path VALGRIND = Path.of("/usr/bin/valgrind");

    /** The tests that use the library from several threads. */
    private static final List<String> THREADS = List.of(
            "threads_work_side_by_side",
            "survives_initialize_and_finalize_from_all_threads",
            "finalizes_under_calls_that_nobody_answers",
            "a_wait_for_slots_ends_with_finalize",
            "uses_no_connection_from_before_a_move",
            "sends_no_request_of_any_thread_before_its_receipts",
            "discards_a_receipt_from_a_node_it_has_left");

    @Test
    void threadSanitizerFindsNoRace() throws Exception {
        Suite suite = Suite.checked("races");
        assumeTrue(suite.list().code() == 0, "the thread sanitizer does not start on this machine");
        NativeTests.assertPassed(suite.run(THREADS));
    }

    @Test
    void memcheckFindsNoMisuseOfMemory() throws Exception {
        underValgrind(
                List.of("--leak-check=full", "--errors-for-leak-kinds=definite"),
                List.of(
                        "threads_work_side_by_side",
                        "moves_an_encryption_in_parts_to_another_node",
                        "a_fork_handler_from_before_loading_uses_tls",
                        "works_in_a_daemon_that_closed_everything"));
    }

    @Test
    void helgrindFindsNoMisuseOfLocks() throws Exception {
        Path exceptions = Repository.resolve("pkcs11-gateway/client/src/test/native/helgrind.supp");
        underValgrind(
                List.of("--tool=helgrind", "--history-level=none", "--suppressions=" + exceptions),
                List.of("threads_work_side_by_side", "survives_initialize_and_finalize_from_all_threads"));
    }

    private static void underValgrind(List<String> options, List<String> names) throws Exception {
        assumeTrue(Files.exists(VALGRIND), "valgrind is not installed");
        List<String> prefix = new ArrayList<>(List.of(VALGRIND.toString(), "--quiet", "--error-exitcode=9"));
        prefix.addAll(options);
        NativeTests.assertPassed(Suite.plain(prefix).run(names));
    }
}
