package io.craton.hsm.ops.cert;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.cert.build.BuildComparison;
import io.craton.hsm.ops.cert.build.BuildComparison.Artefact;
import io.craton.hsm.ops.cert.build.CleanBuild;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Builds twice and compares. */
@Command(
        name = "reproduce",
        description = {
            "Build the current commit twice, each time from a clean clone, and compare the SHA-256 of every artefact.",
            "Exits with 1 if an artefact differs, and reports the entries and byte offsets that differ."
        })
final class ReproduceCommand extends CertCommand {
    /** The builds use different time zones and locales, which must not affect the artefacts. */
    private static final Map<String, String> HERE = Map.of("TZ", "UTC", "LC_ALL", "C.UTF-8");

    private static final Map<String, String> ELSEWHERE = Map.of("TZ", "Asia/Kolkata", "LC_ALL", "C");

    private record Report(String commit, List<String> toolchain, boolean reproducible, List<Artefact> artefacts) {}

    @Mixin
    private RepositoryOption repository = new RepositoryOption();

    @Option(names = "--keep", description = "Keep both build directories.")
    private boolean keep;

    @Option(names = "--out", paramLabel = "FILE", description = "Also write a JSON report to this file.")
    private @Nullable Path output;

    @Override
    public Integer call() throws CertException {
        try {
            CleanBuild build = new CleanBuild(repository.path().toAbsolutePath());
            note("commit " + build.commit() + (build.isChanged() ? ", ignoring uncommitted changes" : ""));
            Path scratch = Files.createTempDirectory("craton-reproduce-");
            Path first = scratch.resolve("first");
            Path second = scratch.resolve("second-build");
            build.into(first, HERE, module -> note("first build: " + module));
            build.into(second, ELSEWHERE, module -> note("second build: " + module));
            List<Artefact> artefacts = BuildComparison.of(first, second);
            boolean isSame = show(artefacts);
            if (output != null) {
                new JsonMapper()
                        .writerWithDefaultPrettyPrinter()
                        .writeValue(output.toFile(), new Report(build.commit(), build.toolchain(), isSame, artefacts));
            }
            if (keep) {
                note("both builds are in " + scratch);
            } else {
                Directories.delete(scratch);
            }
            return isSame ? ExitCode.OK : ExitCode.FAILED;
        } catch (IOException e) {
            throw new CertException(e.getMessage());
        }
    }

    /** Prints the comparison. Returns whether there is at least one artefact and all are identical. */
    private boolean show(List<Artefact> artefacts) {
        for (Artefact artefact : artefacts) {
            print((artefact.isSame() ? artefact.sha256() : "DIFFERENT") + "  " + artefact.path());
            artefact.differences().forEach(difference -> print("    " + difference));
        }
        long same = artefacts.stream().filter(Artefact::isSame).count();
        note(same + " of " + artefacts.size() + " artefacts are the same in both builds.");
        return same > 0 && same == artefacts.size();
    }
}
