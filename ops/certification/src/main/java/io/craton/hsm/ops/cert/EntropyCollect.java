package io.craton.hsm.ops.cert;

import io.craton.hsm.crypto.random.RandomFailureException;
import io.craton.hsm.crypto.random.TestableEntropy;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Collects raw samples for the SP 800-90B assessment tools. */
@Command(
        name = "collect",
        description = {
            "Write raw one-byte samples from the entropy source, taken before the health tests.",
            "The output is suitable for NIST's SP800-90B_EntropyAssessment tool."
        })
final class EntropyCollect extends CertCommand {
    private static final int PART_SAMPLES = 1 << 16;

    @Option(
            names = "--samples",
            paramLabel = "N",
            description = "Number of samples; default ${DEFAULT-VALUE}, the minimum that SP 800-90B requires.")
    private long samples = 1_000_000;

    @Option(
            names = "--restarts",
            description = "Collect restart data instead: reopen the source " + EntropyCommand.RESTARTS
                    + " times and take the first " + EntropyCommand.SAMPLES_PER_RESTART
                    + " samples each time. The machine is not rebooted.")
    private boolean restarts;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file for the samples.")
    private Path output = Path.of("");

    @Override
    public Integer call() throws CertException {
        if (samples < 1) {
            throw new CertException("--samples must be at least 1");
        }
        try {
            PrivateFile.replace(output, restarts ? EntropyCollect::writeRestarts : this::writeSamples);
        } catch (IOException | RandomFailureException e) {
            throw new CertException("cannot collect samples: " + e.getMessage());
        }
        note((restarts ? (long) EntropyCommand.RESTARTS * EntropyCommand.SAMPLES_PER_RESTART : samples) + " samples of "
                + TestableEntropy.SAMPLE_BITS + " bits are in " + output + ".");
        return ExitCode.OK;
    }

    private void writeSamples(OutputStream out) throws IOException {
        TestableEntropy source = new TestableEntropy();
        for (long left = samples; left > 0; left -= PART_SAMPLES) {
            byte[] part = new byte[(int) Math.min(PART_SAMPLES, left)];
            source.read(part);
            out.write(part);
        }
    }

    private static void writeRestarts(OutputStream out) throws IOException {
        byte[] first = new byte[EntropyCommand.SAMPLES_PER_RESTART];
        for (int i = 0; i < EntropyCommand.RESTARTS; i++) {
            new TestableEntropy().read(first);
            out.write(first);
        }
    }
}
