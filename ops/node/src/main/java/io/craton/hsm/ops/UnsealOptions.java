package io.craton.hsm.ops;

import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.crypto.seal.OpenKeyFile;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import io.craton.hsm.ops.node.NodeFoundation;
import io.craton.hsm.ops.node.NodeStartException;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Opens a protected key file for a command that runs without a node. */
final class UnsealOptions {
    private static final String OPTION = "--unseal-file";

    @Option(
            names = OPTION,
            paramLabel = "FILE",
            description = "Read the cluster key's passphrase or a share from FILE, - (standard input) or fd:N."
                    + " Repeat it for each share. Otherwise the node's device is used, or you are prompted.")
    private List<String> sources = new ArrayList<>();

    KeyFileAccess open(NodeConfiguration configuration) throws NodeStartException {
        NodeFoundation.prepareCrypto(configuration);
        KeyFileAccess access = KeyFileAccess.plain(configuration);
        String context = "cannot open the protected cluster key file "
                + configuration.cluster().keyFile() + ": ";
        try {
            Optional<ProtectedKeyFile> file =
                    ProtectedKeyFile.read(configuration.cluster().keyFile());
            if (file.isEmpty()) {
                return access;
            }
            if (sources.isEmpty() && file.get().protection().method().usesDevice()) {
                return access.with(file.get().openWithDevice(access.devices()));
            }
            return access.with(withSecret(file.get())
                    .orElseThrow(
                            () -> new NodeStartException(context + "the secret is incorrect, or the file is damaged")));
        } catch (IOException e) {
            throw new NodeStartException(context + e.getMessage() + "; use " + OPTION + " with the recovery secret", e);
        } catch (CliException | InvalidShareException | ClusterKeyException | SecretMemoryException e) {
            throw new NodeStartException(context + e.getMessage(), e);
        }
    }

    private Optional<OpenKeyFile> withSecret(ProtectedKeyFile file) throws CliException, InvalidShareException {
        Optional<ShareSet> set = file.protection().shareSet();
        if (set.isEmpty()) {
            try (Secret passphrase = SecretMemory.ofProcess().take(read(0, "the passphrase"))) {
                return file.openWithPassphrase(passphrase);
            }
        }
        List<Share> shares = new ArrayList<>();
        try {
            while (shares.size() < (sources.isEmpty() ? set.get().threshold() : sources.size())) {
                byte[] text = read(
                        shares.size(),
                        "a share (" + (shares.size() + 1) + " of " + set.get().threshold() + ")");
                try {
                    shares.add(Share.parse(text));
                } finally {
                    Arrays.fill(text, (byte) 0);
                }
                set.get().check(shares.getLast());
            }
            return file.openWithShares(shares);
        } finally {
            shares.forEach(Share::close);
        }
    }

    private byte[] read(int index, String name) throws CliException {
        return SecretSource.readBytes(sources.isEmpty() ? null : sources.get(index), name, OPTION);
    }
}
