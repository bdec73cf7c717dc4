package io.craton.hsm.testrun;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.MethodFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.reporting.legacy.xml.LegacyXmlReportGeneratingListener;

/**
 * Runs test classes in a JVM with the class path of their module, one after the other. Each line of standard input names one, as {@code DIRECTORY TAB CLASS[#METHOD] [TAB TAG]...},
 * with the directory for its reports and the tags of the methods to leave out. The answer is a line that begins with {@link #ANSWER}; whatever else comes out was
 * written by the tests.
 */
final class Worker {
    /** Begins the line {@code ANSWER passed TAB failed TAB skipped}. */
    static final String ANSWER = "\u001etests ended: ";

    static final String OUTPUT = "output.txt";
    static final String FAILURES = "failures.txt";

    /** System property: write the output of tests to standard output, not to a file. */
    static final String WATCHED = "craton.test.watched";

    private static final int STACK_FRAMES_MAX = 40;

    private Worker() {}

    public static void main(String[] arguments) throws IOException {
        PrintStream answers = System.out;
        BufferedReader tasks = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String task = tasks.readLine(); task != null; task = tasks.readLine()) {
            List<String> words = List.of(task.split("\t"));
            TestExecutionSummary summary =
                    run(Path.of(words.get(0)), request(words.get(1), words.subList(2, words.size())));
            answers.println(ANSWER + summary.getTestsSucceededCount() + "\t" + summary.getTotalFailureCount() + "\t"
                    + (summary.getTestsSkippedCount() + summary.getTestsAbortedCount()));
            answers.flush();
        }
        // Tests leave threads behind.
        System.exit(0);
    }

    private static TestExecutionSummary run(Path reports, LauncherDiscoveryRequest test) throws IOException {
        if (Boolean.getBoolean(WATCHED)) {
            return execute(reports, test);
        }
        PrintStream out = System.out;
        PrintStream err = System.err;
        try (PrintStream file =
                new PrintStream(Files.newOutputStream(reports.resolve(OUTPUT)), true, StandardCharsets.UTF_8)) {
            System.setOut(file);
            System.setErr(file);
            return execute(reports, test);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    private static TestExecutionSummary execute(Path reports, LauncherDiscoveryRequest test) throws IOException {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        PrintWriter errors = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        LauncherFactory.create().execute(test, results, new LegacyXmlReportGeneratingListener(reports, errors));
        TestExecutionSummary summary = results.getSummary();
        if (summary.getTotalFailureCount() > 0) {
            try (PrintWriter failures =
                    new PrintWriter(Files.newBufferedWriter(reports.resolve(FAILURES), StandardCharsets.UTF_8))) {
                summary.printFailuresTo(failures, STACK_FRAMES_MAX);
            }
        }
        return summary;
    }

    private static LauncherDiscoveryRequest request(String test, List<String> excludedTags) {
        String[] names = test.split("#", 2);
        LauncherDiscoveryRequestBuilder request =
                LauncherDiscoveryRequestBuilder.request().selectors(selectClass(names[0]));
        if (names.length == 2) {
            request.filters(MethodFilter.includeMethodNamePatterns(".*#" + Pattern.quote(names[1])));
        }
        if (!excludedTags.isEmpty()) {
            request.filters(TagFilter.excludeTags(excludedTags));
        }
        return request.build();
    }
}
