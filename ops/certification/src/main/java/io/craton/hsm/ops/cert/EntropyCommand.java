package io.craton.hsm.ops.cert;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.crypto.random.TestableEntropy;
import io.craton.hsm.crypto.random.TestableEntropy.HealthTests;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;

/** Describes the entropy source for an entropy source validation. */
@Command(
        name = "entropy",
        description = {
            "Print entropy-source-metadata.json: the source, its assumed entropy and its health test cutoffs.",
            "The output uses the format of NIST's Entropy Source Validation server."
        },
        subcommands = EntropyCollect.class)
final class EntropyCommand extends CertCommand {
    /** The size of the restart data set (SP 800-90B, section 3.1.4). */
    static final int RESTARTS = 1000;

    static final int SAMPLES_PER_RESTART = 1000;

    @Override
    public Integer call() {
        print(metadata().toPrettyString());
        return ExitCode.OK;
    }

    private static ArrayNode metadata() {
        HealthTests tests = TestableEntropy.healthTests();
        ArrayNode all = new JsonMapper().createArrayNode();
        all.addObject().put("esvVersion", "1.0");
        ObjectNode source = all.addObject()
                .put("primaryNoiseSource", TestableEntropy.NAME)
                .put("iidClaim", false)
                .put("bitsPerSample", TestableEntropy.SAMPLE_BITS)
                .put("alphabetSize", 1 << TestableEntropy.SAMPLE_BITS)
                .put("hminEstimate", (double) tests.bitsPerSample())
                .put("physical", false)
                .put("itar", false)
                .put("numberOfRestarts", RESTARTS)
                .put("samplesPerRestart", SAMPLES_PER_RESTART)
                .put("additionalNoiseSources", false)
                .put("numberOfOEs", 1);
        source.putArray("conditioningComponent");
        ObjectNode health = source.putObject("healthTests")
                .put("falseAlarmProbability", "2^-" + tests.falseAlarmBits())
                .put("startUpSamples", tests.startSamples());
        health.putObject("repetitionCount").put("cutoff", tests.repetitionCutoff());
        health.putObject("adaptiveProportion").put("window", tests.window()).put("cutoff", tests.proportionCutoff());
        return all;
    }
}
