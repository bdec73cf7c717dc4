package io.craton.hsm.kms.contract;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.Shell;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.custody.DeviceSetup;
import io.craton.hsm.cryptoki.DeviceProfile;
import io.craton.hsm.cryptoki.DeviceSettings;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.kms.KmsFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A SoftHSM2 store for the tokens of one test class. Use it in a static field with {@code RegisterExtension}. */
final class TokenDevice implements AfterAllCallback {

    private static final DeviceBinding BINDING = new DeviceBinding("hsm", Arrangement.SINGLE);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private SoftHsm store;
    private DeviceTransport helper;
    private KmsFixture fixture;
    private volatile boolean isDown;

    KmsFixture fixture() {
        if (fixture == null) {
            try {
                store = SoftHsm.create(Files.createTempDirectory("device"));
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
            helper = new DeviceSettings.Local(
                            SoftHsm.MODULE,
                            SoftHsm.LABEL,
                            store.pinFile(),
                            DeviceProfile.SOFTHSM,
                            store.environment(),
                            List.of(),
                            2,
                            TIMEOUT)
                    .open();
            InMemoryNode node = InMemoryNode.blank(KeyPolicy.STRICT);
            DeviceCustodian custodian = new DeviceCustodian(
                    node.internals().crypto(),
                    new DeviceSetup(
                            BINDING.name(),
                            BINDING.arrangement(),
                            Optional.empty(),
                            Set.of(),
                            TIMEOUT,
                            Optional.of(this::exchange),
                            Map::of));
            custodian.refresh();
            node.attach(BINDING, custodian);
            fixture = new KmsFixture(node, Optional.of(BINDING));
        }
        return fixture;
    }

    private byte[] exchange(byte[] request, Duration timeout) throws IOException {
        if (isDown) {
            throw new IOException("disconnected");
        }
        return helper.exchange(request, timeout);
    }

    <T> T whileDown(Supplier<T> work) {
        isDown = true;
        try {
            return work.get();
        } finally {
            isDown = false;
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (helper != null) {
            helper.close();
            Shell.run("rm", "-r", store.directory().toString());
        }
    }
}
