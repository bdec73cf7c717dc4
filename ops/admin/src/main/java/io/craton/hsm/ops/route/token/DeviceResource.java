package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.crypto.custody.DeviceCheck;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.token.DeviceApi;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Lists and tests devices. They are defined only in configuration files, because a module is code. */
public final class DeviceResource {

    private final NodeAccess node;

    /** A check can keep a device busy for minutes. */
    private final Semaphore checks = new Semaphore(1);

    public DeviceResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(Route.of(DeviceApi.LIST, _ -> list()), Route.of(DeviceApi.CHECK, this::check));
    }

    private DeviceApi.DeviceList list() {
        DeviceViews known = new DeviceViews(node);
        DeviceViews devices = known.bindings().isEmpty() ? known : DeviceViews.fresh(node);
        return new DeviceApi.DeviceList(
                devices.bindings().stream().map(devices::of).toList());
    }

    private DeviceApi.DeviceChecked check(ApiCall<DeviceApi.DeviceCheckRequest> call) {
        String name = call.parameter("device");
        String wanted = call.request().node();
        DeviceService.Instance instance = DeviceViews.fresh(node).named(name).stream()
                .filter(it -> wanted == null || it.node().equals(wanted))
                .max(Comparator.comparing(DeviceService.Instance::isUp))
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND, "That node does not have device " + Wording.quote(name) + "."));
        if (!checks.tryAcquire()) {
            throw Refusal.conflict("This node is already checking a device.");
        }
        try {
            List<DeviceCheck.Result> results = node.local().devices().check(instance);
            return new DeviceApi.DeviceChecked(
                    name,
                    instance.node(),
                    results.stream().noneMatch(it -> it.verdict() == DeviceCheck.Verdict.FAILS),
                    results.stream()
                            .map(it -> new DeviceApi.DeviceTest(it.name(), KeyWording.word(it.verdict()), it.detail()))
                            .toList());
        } finally {
            checks.release();
        }
    }
}
