package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.shares.Share;
import io.craton.hsm.crypto.ApprovedProcess;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.StorageCrypto;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.CharBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;

/** Shares that are generated on the operator's machine. */
final class NewShares {
    private NewShares() {}

    /** Call it before shares are generated for the cluster with this status. */
    static void adoptModeOf(ClusterView cluster) throws CliException {
        if (cluster.approvedOnly()) {
            enterApprovedMode();
        }
    }

    static void enterApprovedMode() throws CliException {
        try {
            ApprovedProcess.enter();
        } catch (CryptoStartException e) {
            throw new CliException(ExitCode.FAILED, "shares need approved mode, but " + e.getMessage());
        }
    }

    static SecureRandom random() {
        return StorageCrypto.isValidated() ? ModuleRandom.secure() : new SecureRandom();
    }

    /** The shares, separated by commas. The caller closes the result. */
    static Pin joined(List<Share> shares) {
        CharBuffer list = CharBuffer.allocate(shares.size() * (Share.MAX_TEXT_BYTES + 1));
        for (Share share : shares) {
            byte[] text = share.text();
            for (byte character : text) {
                list.put((char) character);
            }
            list.put(',');
            Arrays.fill(text, (byte) 0);
        }
        Pin joined = new Pin(Arrays.copyOf(list.array(), list.position() - 1));
        Arrays.fill(list.array(), '\0');
        return joined;
    }
}
