package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.token.DeviceView;
import io.craton.hsm.ops.api.token.DeviceView.DeviceOnNode;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.route.NodeAccess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the devices of the cluster from the last reports of the nodes. Immutable. */
public final class DeviceViews {

    private final List<DeviceService.Instance> instances;

    public DeviceViews(NodeAccess node) {
        this(node.local().devices().instances());
    }

    public DeviceViews(List<DeviceService.Instance> instances) {
        this.instances = instances;
    }

    /** Asks all nodes first. Blocks for at most a second. */
    static DeviceViews fresh(NodeAccess node) {
        node.serving().admin().nodes();
        return new DeviceViews(node);
    }

    /** A name appears once for each arrangement that a node gives it. */
    public List<DeviceBinding> bindings() {
        return instances.stream()
                .map(it -> it.device().binding())
                .distinct()
                .sorted(Comparator.comparing(DeviceBinding::name))
                .toList();
    }

    private List<DeviceService.Instance> instancesOf(DeviceBinding device) {
        return instances.stream()
                .filter(it -> it.device().binding().equals(device))
                .toList();
    }

    /** The instances of a device; at least one. */
    List<DeviceService.Instance> named(String name) {
        List<DeviceService.Instance> found = withName(name);
        if (found.isEmpty()) {
            throw new Refusal(
                    ProblemKind.NOT_FOUND,
                    "No node reports a device named " + Wording.quote(name)
                            + ". Define it in the section devices of node.conf, and restart the node.");
        }
        return found;
    }

    private List<DeviceService.Instance> withName(String name) {
        return instances.stream()
                .filter(it -> it.device().binding().name().equals(name))
                .toList();
    }

    /** A token keeps its arrangement for good, so the nodes must agree on it. */
    DeviceBinding forNewToken(String name) {
        conflict(name).ifPresent(it -> {
            throw Refusal.conflict(it);
        });
        return named(name).getFirst().device().binding();
    }

    public DeviceView of(DeviceBinding device) {
        List<DeviceOnNode> nodes =
                instancesOf(device).stream().map(DeviceViews::onNode).toList();
        Optional<String> absence = Optional.of(
                        "No node reports a " + device.arrangement().word() + " device with this name.")
                .filter(_ -> nodes.isEmpty());
        return new DeviceView(
                device.name(),
                device.arrangement().word(),
                survives(device.arrangement(), nodes.size()),
                nodes,
                Stream.of(absence, conflict(device.name()), strayKeys(device))
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static DeviceOnNode onNode(DeviceService.Instance it) {
        return it.answers()
                ? new DeviceOnNode(
                        it.node(),
                        it.isUp() ? DeviceView.UP : DeviceView.DOWN,
                        it.device().detail())
                : new DeviceOnNode(it.node(), DeviceView.UNKNOWN, "the node does not answer");
    }

    private static String survives(Arrangement arrangement, int nodes) {
        String few = nodes < 2 ? " This needs the device on at least two nodes, which is not the case." : "";
        return switch (arrangement) {
            case SHARED ->
                "The failure of a node or of its connection to the device, but not that of the device." + few;
            case REPLICATED ->
                "The failure of a node, and the loss of all devices but one. A replaced device is refilled." + few;
            case SINGLE -> "The failure of a node without the device, but not that of the device or of its node.";
        };
    }

    /** A sentence, if the configuration files contradict each other. */
    public Optional<String> conflict(String name) {
        List<DeviceService.Instance> all = withName(name);
        boolean differs = all.stream().map(DeviceViews::terms).distinct().count() > 1;
        if (!differs && (all.size() < 2 || all.getFirst().device().binding().arrangement() != Arrangement.SINGLE)) {
            return Optional.empty();
        }
        return Optional.of((differs ? "The nodes disagree on device " : "Only one node may have device ")
                + Wording.quote(name)
                + all.stream()
                        .map(it -> terms(it) + " on " + it.node())
                        .collect(Collectors.joining(", ", ": it is ", ".")));
    }

    private static String terms(DeviceService.Instance it) {
        return it.device().binding().arrangement().word()
                + it.device()
                        .definition()
                        .wrappingKey()
                        .map(key -> " with wrapping key " + Wording.quote(key))
                        .orElse("");
    }

    /** A sentence, if the device lacks keys of its tokens, or has keys that belong to none. */
    public Optional<String> strayKeys(DeviceBinding device) {
        return instancesOf(device).stream()
                .filter(DeviceService.Instance::answers)
                .flatMap(it -> it.device().survey().stream())
                .filter(it -> it.missing() + it.unknown() > 0)
                .findFirst()
                .map(it -> "Keys missing in the device: " + it.missing() + ". Keys that belong to no token: "
                        + it.unknown() + ". For example: " + String.join(", ", it.examples()) + ".");
    }
}
