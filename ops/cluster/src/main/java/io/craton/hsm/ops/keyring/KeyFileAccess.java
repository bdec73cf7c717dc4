package io.craton.hsm.ops.keyring;

import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.KeyDevice;
import io.craton.hsm.crypto.seal.OpenKeyFile;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.util.Optional;

/** Gives a process access to the keys in its cluster key file. Close it to wipe the keys of a protected file. */
public record KeyFileAccess(Optional<OpenKeyFile> opened, KeyDevice.Finder devices) implements AutoCloseable {
    /** For a file that is not protected. */
    public static KeyFileAccess plain(NodeConfiguration configuration) {
        return new KeyFileAccess(
                Optional.empty(), KeyDevices.configured(configuration.cluster().keyProtection())::of);
    }

    public KeyFileAccess with(OpenKeyFile keys) {
        return new KeyFileAccess(Optional.of(keys), devices);
    }

    /** @throws io.craton.hsm.crypto.seal.ClusterKeyException if the file cannot be used */
    public ClusterKey load(NodeConfiguration configuration) {
        return ClusterKey.load(
                configuration.cluster().keyFile(), configuration.node().dataDirectory(), opened, devices);
    }

    @Override
    public void close() {
        opened.ifPresent(OpenKeyFile::close);
    }
}
