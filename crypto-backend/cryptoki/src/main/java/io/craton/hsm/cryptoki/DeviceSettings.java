package io.craton.hsm.cryptoki;

import io.craton.hsm.core.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** How a process reaches a device. */
public sealed interface DeviceSettings {
    Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);
    int MAX_TIMEOUT_SECONDS = 600;
    int MAX_SESSIONS = 64;

    /** The number of requests that can run at the same time. */
    int sessions();

    /** How long the device may take for a request other than the generation of an RSA key. */
    Duration timeout();

    /**
     * Returns a transport that starts the helper, or connects to it, with its first request.
     *
     * @throws io.craton.hsm.core.tls.TlsFilesException if the TLS files cannot be used
     */
    DeviceTransport open();

    /**
     * A module on this machine.
     *
     * @param token the label of the token
     * @param pinFile its first line is the user PIN
     * @param environment the variables that the module needs
     */
    record Local(
            Path module,
            String token,
            Path pinFile,
            DeviceProfile profile,
            Map<String, String> environment,
            List<KeySlots> keySlots,
            int sessions,
            Duration timeout)
            implements DeviceSettings {
        @Override
        public DeviceTransport open() {
            return new DeviceSupervisor(this);
        }

        /** Leaves out the environment, in which some vendors expect credentials. */
        @Override
        public String toString() {
            return "token " + token + " of " + module;
        }
    }

    /** A {@code craton-device} on another machine, whose certificate must name {@code host}. */
    record Remote(String host, int port, TlsFiles tls, int sessions, Duration timeout) implements DeviceSettings {
        @Override
        public DeviceTransport open() {
            return new RemoteDevice(this);
        }
    }
}
