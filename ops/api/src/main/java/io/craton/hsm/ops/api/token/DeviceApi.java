package io.craton.hsm.ops.api.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.FailureReport;
import io.craton.hsm.ops.api.HasMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on the devices that keep the keys of tokens. */
public final class DeviceApi {

    public static final Endpoint<Empty, DeviceList> LIST =
            new Endpoint<>(AdminOperation.DEVICE_LIST, Empty.class, DeviceList.class);
    public static final Endpoint<DeviceCheckRequest, DeviceChecked> CHECK =
            new Endpoint<>(AdminOperation.DEVICE_CHECK, DeviceCheckRequest.class, DeviceChecked.class);
    public static final Endpoint<Empty, ExistingKeys> KEYS =
            new Endpoint<>(AdminOperation.DEVICE_KEYS, Empty.class, ExistingKeys.class);
    public static final Endpoint<AdoptRequest, Adopted> ADOPT =
            new Endpoint<>(AdminOperation.DEVICE_ADOPT, AdoptRequest.class, Adopted.class);

    public record DeviceList(List<DeviceView> devices) {}

    /** @param node by default one on which the device is up */
    public record DeviceCheckRequest(@Nullable String node) implements AuditedRequest {}

    /** @param passed false if a test has failed; a feature that the device does not offer is no failure */
    public record DeviceChecked(String device, String node, boolean passed, List<DeviceTest> tests)
            implements FailureReport {
        @Override
        public String failure() {
            return passed ? "" : "The device has failed a test on node " + node + ".";
        }
    }

    public record DeviceTest(String name, String result, String detail) {}

    public record ExistingKeys(List<ExistingKey> keys) {}

    /** @param obstacle why it cannot be adopted; empty if it can */
    public record ExistingKey(String label, String id, String algorithm, List<String> usages, String obstacle) {}

    /**
     * Selects one key of the device by its label, its hexadecimal ID, or both.
     *
     * @param name its label in the token; by default that in the device
     * @param usage the purposes that it keeps in the token, separated by commas; by default all that it has
     */
    public record AdoptRequest(
            @Nullable String label,
            @Nullable String id,
            @Nullable String name,
            @Nullable String usage) implements AuditedRequest {}

    /** @param key the handle of the private or secret key */
    public record Adopted(String key, String words) implements HasMessage {}

    private DeviceApi() {}
}
