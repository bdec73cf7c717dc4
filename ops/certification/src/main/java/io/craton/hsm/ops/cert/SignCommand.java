package io.craton.hsm.ops.cert;

import io.craton.hsm.crypto.integrity.SignedFile;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.crypto.Mac;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Signs files of a release. */
@Command(
        name = "sign",
        description = {
            "Sign files of any type by appending a signature. Signed files can be used as before.",
            "An existing signature is replaced. Signing is deterministic."
        })
final class SignCommand extends CertCommand {
    @Mixin
    private SigningKeyOptions key = new SigningKeyOptions();

    @Option(
            names = "--release-version",
            paramLabel = "VERSION",
            description = "The version of the files; default: the version of this program.")
    private String release = ProgramVersion.number();

    @Option(names = "--commit", paramLabel = "ID", description = "The commit that the files were built from.")
    private String commit = "";

    @Mixin
    private TimeOption time = new TimeOption();

    @Parameters(paramLabel = "FILE", arity = "1..*")
    private List<Path> files = List.of();

    @Override
    public Integer call() throws CertException {
        Mac mac = key.mac();
        String keyId = SigningKeyOptions.idOf(mac);
        for (Path file : files) {
            try {
                SignedFile.sign(file, new Provenance(time.instant().toString(), commit, keyId, release).toJson(), mac);
            } catch (IOException | IllegalArgumentException e) {
                throw new CertException("cannot sign " + file + ": " + e.getMessage());
            }
            print(file + ": signed with the key " + keyId);
            if (Files.exists(file.resolveSibling(file.getFileName() + ".hmac"))) {
                note(file + ".hmac is now out of date; run bin/craton-integrity again");
            }
        }
        return ExitCode.OK;
    }
}
