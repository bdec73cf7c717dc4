package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceHealth;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.custody.DeviceSetup;
import io.craton.hsm.cryptoki.DeviceProfile;
import io.craton.hsm.cryptoki.DeviceSettings;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.route.KeyFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A token in SoftHSM2, whose keys are deleted behind the cluster's back. */
class LostKeyCheckTest {
    private static final DeviceBinding DEVICE = new DeviceBinding("hsm", Arrangement.SINGLE);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final KeyFixture software = new KeyFixture();
    private final LostKeyCheck check = new LostKeyCheck(software.node(), Runnable::run, () -> 0, 0);
    private DeviceTransport helper;
    private DeviceCustodian custodian;
    private KeyFixture keys;
    private volatile boolean isDown;
    private long rounds;

    @BeforeEach
    void attach(@TempDir Path directory) throws Exception {
        SoftHsm store = SoftHsm.create(directory);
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
        custodian = new DeviceCustodian(
                software.token().internals().crypto(),
                new DeviceSetup(
                        DEVICE.name(),
                        DEVICE.arrangement(),
                        Optional.empty(),
                        Set.of(),
                        TIMEOUT,
                        Optional.of(this::exchange),
                        Map::of));
        custodian.refresh();
        software.token().attach(DEVICE, custodian);
        keys = software.second(Optional.of(DEVICE));
    }

    private byte[] exchange(byte[] request, Duration timeout) throws IOException {
        if (isDown) {
            throw new IOException("disconnected");
        }
        return helper.exchange(request, timeout);
    }

    @AfterEach
    void close() {
        keys.close();
        helper.close();
    }

    @Test
    void namesALostKeyAndShowsItAsDisabledUntilItIsDestroyed() {
        String lost = keys.generate("ec", "invoices");
        String inDevice = custodian.survey(List.of()).others().iterator().next();
        String kept = keys.generate("ec", "web");
        assertThat(findings()).isEmpty();

        assertThat(custodian.destroy(inDevice)).isTrue();

        assertThat(findings()).singleElement().satisfies(it -> {
            assertThat(it.kind().severity()).isEqualTo(AlertKind.DEVICE_UNAVAILABLE.severity());
            assertThat(it.subject()).isEqualTo("second");
            assertThat(it.privateDetail()).isEqualTo("In token \"second\", device \"hsm\" has lost key \"invoices\".");
            assertThat(it.detail()).contains("(handle " + lost + ")").doesNotContain("invoices");
        });
        assertThat(availability(lost))
                .isEqualTo(
                        "{\"level\":\"disabled\",\"reasons\":[\"lost-in-device\"],\"refused\":[\"sign\"],\"workingVersions\":[]}");
        assertThat(List.of(signs(lost), signs(kept))).containsExactly(false, true);
        assertThat(keys.list(Map.of("state", "enabled")).findValuesAsText("label"))
                .containsExactly("web");
        JsonNode inventory = KeyFixture.done(keys.call(AdminOperation.KEY_INVENTORY, "", Map.of()));
        assertThat(inventory.findValuesAsText("level")).containsExactly("disabled", "enabled");

        KeyFixture.done(keys.call(AdminOperation.KEY_DESTROY, lost, Map.of()));
        assertThat(findings()).isEmpty();
    }

    @Test
    void doesNotShowAKeyAsEnabledIfTheListOfLostKeysEndsBeforeIt() {
        String key = keys.generate("ec", "web");

        reportLost("!", DeviceHealth.MAX_LOST_KEYS);
        assertThat(availability(key)).contains("\"disabled\"", "[\"maybe-lost-in-device\"]");
        reportLost("!", DeviceHealth.MAX_LOST_KEYS - 1);
        assertThat(availability(key)).contains("\"enabled\"");
        reportLost("~", DeviceHealth.MAX_LOST_KEYS);
        assertThat(availability(key)).contains("\"enabled\"");
    }

    private void reportLost(String prefix, int count) {
        keys.token()
                .reportLost(
                        DEVICE,
                        IntStream.range(0, count).mapToObj(i -> prefix + i).collect(Collectors.toSet()));
    }

    @Test
    void showsAKeyAsDisabledWhileItsDeviceIsDown() {
        String key = keys.generate("ec", "web");
        isDown = true;

        // The reply to a request from before the outage marks the device as up until the next refresh.
        await().untilAsserted(() -> {
            custodian.refresh();
            assertThat(availability(key)).contains("\"disabled\"", "[\"device-down\"]");
        });
        assertThat(signs(key)).isFalse();
        assertThat(findings()).isEmpty();

        isDown = false;
        custodian.refresh();
        assertThat(availability(key)).contains("\"enabled\"");
        assertThat(signs(key)).isTrue();
    }

    private String availability(String key) {
        return keys.show(key).at("/key/availability").toString();
    }

    private boolean signs(String key) {
        OperationSpec use = new OperationSpec(
                Mechanism.ECDSA, MechanismParameters.None.NONE, new ObjectHandle(Long.parseLong(key)));
        return keys.ask(session -> new HsmRequest.Sign(session, use, Slice.of(new byte[32])))
                .isDone();
    }

    private List<Finding> findings() {
        rounds++;
        check.poll(rounds, Refusal.valueOf(keys.token().surveyDevice(DEVICE)).lost(), rounds * TIMEOUT.toNanos());
        return check.findings();
    }
}
