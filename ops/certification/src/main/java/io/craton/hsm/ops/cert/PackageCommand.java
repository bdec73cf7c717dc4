package io.craton.hsm.ops.cert;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.cert.evidence.BuildRecord;
import io.craton.hsm.ops.cert.evidence.ComponentList;
import io.craton.hsm.ops.cert.evidence.Coverage;
import io.craton.hsm.ops.cert.evidence.EvidencePackage;
import io.craton.hsm.ops.cert.evidence.Json;
import io.craton.hsm.ops.cert.evidence.SelfTestLog;
import io.craton.hsm.ops.cert.evidence.StateReport;
import io.craton.hsm.ops.cert.evidence.Submission;
import io.craton.hsm.ops.cert.evidence.Validation;
import io.craton.hsm.ops.cert.policy.SecurityPolicy;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Packages the readiness evidence for a laboratory. */
@Command(
        name = "package",
        description = {
            "Package the security policy, state model, self-test logs, requirement coverage, build record and ACVP responses.",
            "The output is reproducible. Verify a package with: sha256sum -c SHA256SUMS"
        })
final class PackageCommand extends CertCommand {
    private static final String README = """
            %s.

            Craton HSM %s. This package contains readiness evidence for a testing laboratory:

            policy/      the security policy, and its tables for the CMVP's web tool
            states/      the finite state model
            self-tests/  logs of the known-answer self-tests
            evidence/    the test requirements that the vendor's tests cover
            build/       the program files with their digests, and the bill of materials (CycloneDX)
            acvp/        responses to test vectors, if any

            Verify it with: sha256sum -c SHA256SUMS
            """;

    private static final String COVERAGE = "evidence/coverage.json";
    private static final String STATES = "states/states.json";

    @Mixin
    private CertificateOption certificate = new CertificateOption();

    @Mixin
    private RepositoryOption repository = new RepositoryOption();

    @Option(
            names = "--out",
            required = true,
            paramLabel = "FILE|DIRECTORY",
            description = "A ZIP archive if the name ends with .zip, otherwise a new or empty directory.")
    private Path output = Path.of("");

    @Option(
            names = "--harness",
            required = true,
            paramLabel = "FILE",
            description = "A log written by craton-cert harness. Can be repeated.")
    private List<Path> logs = List.of();

    @Option(
            names = "--acvp",
            paramLabel = "FILE",
            description = "Responses written by craton-cert acvp run. Can be repeated.")
    private List<Path> responses = List.of();

    @Mixin
    private TimeOption time = new TimeOption();

    @Override
    public Integer call() throws CertException {
        try {
            EvidencePackage evidence = assemble(certificate.validation());
            if (output.toString().endsWith(".zip")) {
                PrivateFile.replace(output, evidence::writeZip);
            } else {
                evidence.writeTo(output);
            }
            return ExitCode.OK;
        } catch (IOException | IllegalArgumentException e) {
            throw new CertException("cannot create the package: " + e);
        }
    }

    private EvidencePackage assemble(Validation validation) throws IOException, CertException {
        EvidencePackage evidence = new EvidencePackage(time.instant());
        evidence.add("README.txt", README.formatted(validation.statement(), ProgramVersion.number()));
        SecurityPolicy policy = new SecurityPolicy(validation);
        evidence.add("policy/security-policy.md", policy.markdown());
        evidence.add("policy/security-policy.html", policy.html());
        evidence.add("policy/security-policy.json", policy.json());
        StateReport states = StateReport.of(validation);
        evidence.add("states/states.mmd", states.mermaid());
        byte[] stateText = evidence.add(STATES, Json.text(states));
        evidence.add("evidence/other-documentation.json", Json.text(Submission.documents(states, STATES, stateText)));
        Coverage coverage = Coverage.of(repository.path(), validation);
        evidence.add("evidence/coverage.txt", coverage.text());
        byte[] coverageText = evidence.add(COVERAGE, Json.text(coverage));
        evidence.add("evidence/functional-test.json", Json.text(Submission.tests(coverage, COVERAGE, coverageText)));
        evidence.add("build/build.json", Json.text(BuildRecord.of(repository.path(), validation)));
        evidence.add("build/sbom.json", ComponentList.of(repository.path()));
        for (Path log : logs) {
            requireSuccess(log);
        }
        addAll(evidence, "self-tests/", logs);
        addAll(evidence, "acvp/", responses);
        return evidence;
    }

    private static void requireSuccess(Path log) throws IOException, CertException {
        try {
            if (!SelfTestLog.read(Files.readAllBytes(log)).passed()) {
                throw new CertException(log + " records a failed self-test");
            }
        } catch (JsonProcessingException e) {
            throw new CertException(log + " is not a craton-cert harness log");
        }
    }

    private static void addAll(EvidencePackage evidence, String folder, List<Path> files) throws IOException {
        for (Path file : files) {
            evidence.add(folder + file.getFileName(), Files.readAllBytes(file));
        }
    }
}
