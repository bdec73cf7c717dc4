package io.craton.hsm.ops.cert;

import io.craton.hsm.ops.cert.subject.PlainModule;
import io.craton.hsm.ops.cert.vectors.VectorFile;
import io.craton.hsm.ops.cert.vectors.VectorRun;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs test vectors against the module. */
@Command(
        name = "run",
        description = {
            "Run every test in a vector file and write the responses once all tests are complete.",
            "Unsupported and invalid tests are skipped and listed with the reason. The exit code is then 1."
        })
final class AcvpRun extends AcvpCommand {
    private static final int NAME_BYTES = 8;
    private static final int CHUNK_BYTES = 64 * 1024;

    @Mixin
    private ModuleOptions module = new ModuleOptions();

    @Parameters(paramLabel = "VECTORS", description = "A file of vector sets, optionally compressed with gzip.")
    private Path vectors = Path.of("");

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file for the responses.")
    private Path output = Path.of("");

    @Option(names = "--partial", description = "Exit with 0 even if tests were skipped.")
    private boolean partial;

    @Option(
            names = "--resume",
            description = "Resume an interrupted run of the same vectors after its last completed group.")
    private boolean resume;

    @Override
    public Integer call() throws CertException {
        return with(vectors, this::run);
    }

    private int run(VectorFile file) throws IOException, CertException {
        try (PlainModule opened = module.open()) {
            VectorRun.Result result = new VectorRun(opened, this::note).run(file, output, name(), resume);
            int left = result.skipped();
            note(result.answered() + " tests answered" + (left == 0 ? "." : ", " + left + " skipped."));
            return left == 0 || partial ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    /** An ID for this run, derived from the vectors and the backend. */
    private String name() throws IOException {
        try (InputStream in = Files.newInputStream(vectors)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update((module.backend() + " ").getBytes(StandardCharsets.US_ASCII));
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int read = in.read(chunk); read > 0; read = in.read(chunk)) {
                digest.update(chunk, 0, read);
            }
            return HexFormat.of().formatHex(digest.digest(), 0, NAME_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
