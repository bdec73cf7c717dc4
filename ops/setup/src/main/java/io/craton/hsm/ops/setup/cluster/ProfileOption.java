package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.crypto.ApprovedProcess;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.StorageCrypto;
import io.craton.hsm.ops.setup.files.SetupException;
import java.security.SecureRandom;
import picocli.CommandLine.Option;

/** The option of the commands that create a cluster, and the source of the secrets that they generate. */
public final class ProfileOption {
    @Option(
            names = "--approved-mode",
            description = "Create the cluster in FIPS approved mode (crypto.profile = fips).")
    private boolean approved;

    /** Call it before {@link NewCluster}, which creates a cluster in the mode of this process. */
    public void apply() {
        if (approved) {
            enterApprovedMode();
        }
    }

    /** For a command that continues with an existing cluster. */
    public void resume(NodeConf existing) {
        if (existing.isApproved()) {
            enterApprovedMode();
        } else if (approved) {
            throw new SetupException(
                    "the cluster was created in standard mode; to switch it, see docs/operate/approved-mode.md");
        }
    }

    private static void enterApprovedMode() {
        try {
            ApprovedProcess.enter();
        } catch (CryptoStartException e) {
            throw new SetupException(String.valueOf(e.getMessage()), e);
        }
    }

    public static SecureRandom random() {
        return StorageCrypto.isValidated() ? ModuleRandom.secure() : new SecureRandom();
    }
}
