package io.craton.hsm.ops.cert.evidence;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.Sha256;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evidence indexes in the format of the CMVP's web tool. They map test requirements to files. */
public final class Submission {
    private static final String HASH = "SHA2-256";

    /** Functional tests. */
    record FunctionalTests(Group functionalTest) {}

    /** Documents other than the security policy. */
    record OtherDocuments(Group otherDocumentation) {}

    record Group(List<Item> testEvidence) {}

    /** @param technique the test technique; null for documents */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Item(List<String> teList, @Nullable String technique, Results results) {}

    record Results(String summary, String digest, String fileLocation, String integrityMechanism) {}

    private Submission() {}

    /** @param file the path of the coverage report, whose content is {@code text} */
    public static Record tests(Coverage coverage, String file, byte[] text) {
        return new FunctionalTests(new Group(coverage.requirements().stream()
                .filter(entry -> entry.state() == Coverage.State.COVERED)
                .map(entry -> new Item(
                        List.of(entry.id()),
                        "harness",
                        results(coverage.certificate(), "Passed: " + String.join(", ", entry.tests()), file, text)))
                .toList()));
    }

    /** @param file the path of the state report, whose content is {@code text} */
    public static Record documents(StateReport states, String file, byte[] text) {
        return new OtherDocuments(new Group(List.of(new Item(
                states.testRequirements(),
                null,
                results(states.certificate(), "States, transitions, inputs and outputs", file, text)))));
    }

    private static Results results(String certificate, String summary, String file, byte[] text) {
        return new Results(certificate + ". " + summary, Sha256.hex(text), file, HASH);
    }
}
