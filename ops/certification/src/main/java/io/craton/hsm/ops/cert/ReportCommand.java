package io.craton.hsm.ops.cert;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.cert.evidence.Validation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class of commands that write one report. */
abstract class ReportCommand extends CertCommand {
    @Mixin
    private CertificateOption certificate = new CertificateOption();

    @Option(names = "--out", paramLabel = "FILE", description = "Output file for the report; default: standard output.")
    private @Nullable Path output;

    final Validation validation() {
        return certificate.validation();
    }

    /** Prints the report, or replaces the output file atomically. */
    final void write(String report) throws CertException {
        if (output == null) {
            print(report.stripTrailing());
            return;
        }
        try {
            PrivateFile.replace(output, report.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new CertException("cannot write the report: " + e);
        }
    }
}
