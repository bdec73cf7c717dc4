package io.craton.hsm.ops.devices;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDevice;
import io.craton.hsm.actors.device.DeviceReport;
import io.craton.hsm.actors.device.Devices;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.DeviceCheck;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.custody.DeviceSetup;
import io.craton.hsm.crypto.custody.DeviceStatus;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.cryptoki.DeviceSettings;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.ops.config.ConfiguredDevice;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The devices of the cluster, as one node uses them. It owns the helpers of its own devices, and learns of the others
 * from the status of their nodes. Nothing waits for a device at the start. Thread-safe.
 */
public final class DeviceService implements Devices, AutoCloseable {

    /**
     * A device on one node.
     *
     * @param answers false if the report is an old one, because the node does not answer
     */
    public record Instance(String node, boolean answers, NodeDevice device) {
        public boolean isUp() {
            return answers && device.isUp();
        }
    }

    /** This node's view of a device, for metrics. */
    public record Use(
            DeviceBinding binding, DeviceStatus status, long helperRestarts, Optional<NodeDevice.Survey> survey) {}

    private final String self;
    private final CryptoModule crypto;
    private final DeviceForwarding forwarding;
    private final Map<DeviceBinding, DeviceTransport> own = new ConcurrentHashMap<>();
    private final Map<DeviceBinding, DeviceMonitor> monitors = new ConcurrentHashMap<>();

    /** The last report of each other node that has ever answered. */
    private final Map<String, List<NodeDevice>> reports = new ConcurrentHashMap<>();

    private final Set<String> silent = ConcurrentHashMap.newKeySet();

    /** Those of all nodes and devices, because two names can mean the same device. */
    private final Set<String> reservedLabels = ConcurrentHashMap.newKeySet();

    private volatile Function<DeviceBinding, Outcome<DeviceReport>> surveyor = _ -> Outcome.refused(Fault.DEVICE_ERROR);

    /** Guarded by this. */
    private boolean closed;

    public DeviceService(NodeConfiguration configuration, CryptoModule crypto, ClusterKey key) {
        this.self = configuration.node().name();
        this.crypto = crypto;
        this.forwarding = new DeviceForwarding(key);
        List<String> reserved = configuration
                .cluster()
                .keyProtection()
                .pkcs11()
                .map(it -> List.of(it.key()))
                .orElse(List.of());
        reservedLabels.addAll(reserved);
        // This can fail, so it precedes everything that starts a thread.
        configuration
                .devices()
                .forEach(it -> own.put(it.binding(), it.settings().open()));
        for (ConfiguredDevice device : configuration.devices()) {
            DeviceSettings settings = device.settings();
            forwarding.offer(device.binding(), Objects.requireNonNull(own.get(device.binding())), settings.sessions());
            learn(new NodeDevice.Definition(
                    device.binding(),
                    device.wrappingKey(),
                    reserved,
                    settings.sessions(),
                    settings.timeout().toMillis()));
        }
    }

    /** Call this for each new actor system. {@code surveyor} refills a device, and compares it with its tokens. */
    public void connect(NodeSystem system, Function<DeviceBinding, Outcome<DeviceReport>> surveyor) {
        this.surveyor = surveyor;
        forwarding.connect(system);
    }

    /** Takes note of the status of a node. Does not block. */
    public void heard(NodeAnswer answer) {
        if (answer instanceof NodeAnswer.Described(NodeDescription node, Instant _)) {
            silent.remove(node.node());
            if (!node.node().equals(self) && !node.devices().equals(reports.put(node.node(), node.devices()))) {
                node.devices().forEach(device -> learn(device.definition()));
            }
        } else {
            silent.add(answer.node());
        }
    }

    private synchronized void learn(NodeDevice.Definition definition) {
        if (closed) {
            return;
        }
        reservedLabels.addAll(definition.reservedLabels());
        definition.wrappingKey().ifPresent(reservedLabels::add);
        DeviceBinding binding = definition.binding();
        DeviceMonitor known = monitors.get(binding);
        if (known != null) {
            if (own.containsKey(binding) || known.definition().wrappingKey().equals(definition.wrappingKey())) {
                return;
            }
            known.close();
        }
        DeviceMonitor monitor =
                new DeviceMonitor(definition, custodian(definition, own.get(binding), () -> others(binding)));
        monitors.put(binding, monitor);
        monitor.start(() -> toSurvey(binding), () -> surveyor.apply(binding));
    }

    private DeviceCustodian custodian(
            NodeDevice.Definition device,
            @Nullable DeviceTransport first,
            Supplier<Map<String, DeviceTransport>> others) {
        return new DeviceCustodian(
                crypto,
                new DeviceSetup(
                        device.binding().name(),
                        device.binding().arrangement(),
                        device.wrappingKey(),
                        reservedLabels,
                        Duration.ofMillis(device.timeoutMillis()),
                        Optional.ofNullable(first),
                        others));
    }

    /** A member that has not answered yet may have a copy of each replicated key, so destructions must wait for it. */
    private Map<String, DeviceTransport> others(DeviceBinding binding) {
        Map<String, DeviceTransport> others = new TreeMap<>();
        for (String node : forwarding.members()) {
            List<NodeDevice> reported = reports.get(node);
            boolean hasIt = reported == null
                    ? binding.arrangement() == Arrangement.REPLICATED && !node.equals(self)
                    : reported.stream().anyMatch(it -> it.binding().equals(binding));
            if (hasIt) {
                others.put(node, forwarding.to(node, binding));
            }
        }
        return others;
    }

    /** The instances that are up, if this node is the first of them. */
    private List<String> toSurvey(DeviceBinding binding) {
        List<Instance> up = instances().stream()
                .filter(it -> it.isUp() && it.device().binding().equals(binding))
                .toList();
        return up.isEmpty() || !up.getFirst().node().equals(self)
                ? List.of()
                : up.stream().map(it -> it.node() + " " + it.device().detail()).toList();
    }

    /** This node's own devices. Does not block. */
    public List<NodeDevice> describe() {
        return monitors.values().stream()
                .filter(it -> own.containsKey(it.definition().binding()))
                .map(DeviceMonitor::describe)
                .toList();
    }

    /** The devices of all members, by the name of the node. Does not block. */
    public List<Instance> instances() {
        List<Instance> all = new ArrayList<>();
        describe().forEach(device -> all.add(new Instance(self, true, device)));
        for (String node : forwarding.members()) {
            reports.getOrDefault(node, List.of())
                    .forEach(device -> all.add(new Instance(node, !silent.contains(node), device)));
        }
        all.sort(Comparator.comparing(Instance::node));
        return all;
    }

    /** Does not block. */
    public List<Use> uses() {
        return monitors.values().stream()
                .map(it -> {
                    DeviceTransport helper = own.get(it.definition().binding());
                    return new Use(
                            it.definition().binding(),
                            it.custodian().status(),
                            helper == null ? 0 : helper.restarts(),
                            it.lastSurvey());
                })
                .toList();
    }

    /** Tests the device of one node without failing over, and one of its keys on the others. Can block for minutes. */
    public List<DeviceCheck.Result> check(Instance instance) {
        DeviceBinding binding = instance.device().binding();
        Map<String, DeviceTransport> nodes = others(binding);
        Optional.ofNullable(own.get(binding)).ifPresent(it -> nodes.put(self, it));
        DeviceTransport tested =
                Objects.requireNonNullElse(nodes.remove(instance.node()), forwarding.to(instance.node(), binding));
        return custodian(instance.device().definition(), tested, () -> nodes).check();
    }

    @Override
    public Optional<DeviceCustodian> of(DeviceBinding binding) {
        return Optional.ofNullable(monitors.get(binding)).map(DeviceMonitor::custodian);
    }

    /** The report of a node that does not answer counts until another node has compared the device. */
    @Override
    public Set<String> lostKeys(DeviceBinding binding) {
        return instances().stream()
                .filter(it -> it.device().binding().equals(binding))
                .sorted(Comparator.comparing(it -> !it.answers()))
                .flatMap(it -> it.device().survey().stream())
                .findFirst()
                .map(it -> Set.copyOf(it.lost()))
                .orElse(Set.of());
    }

    /** Those of all devices. Does not block. */
    public Set<String> lostKeys() {
        return monitors.keySet().stream().flatMap(it -> lostKeys(it).stream()).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public int permits(DeviceBinding binding) {
        DeviceMonitor monitor = monitors.get(binding);
        return monitor == null
                ? Devices.super.permits(binding)
                : monitor.definition().sessions();
    }

    /** Ends the helpers. */
    @Override
    public synchronized void close() {
        closed = true;
        monitors.values().forEach(DeviceMonitor::close);
        forwarding.close();
        own.values().forEach(DeviceTransport::close);
    }
}
