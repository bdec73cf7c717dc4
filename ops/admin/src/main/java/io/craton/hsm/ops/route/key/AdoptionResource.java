package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.custody.DeviceCustodian.FoundKey;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.token.DeviceApi;
import io.craton.hsm.ops.api.token.DeviceApi.ExistingKey;
import io.craton.hsm.ops.route.Route;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Lists the existing keys of a token's device, and adopts them. */
final class AdoptionResource {

    private final KeyRoutes routes;

    AdoptionResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(DeviceApi.KEYS, call -> new DeviceApi.ExistingKeys(existing(call))),
                routes.planned(DeviceApi.ADOPT, this::adopt));
    }

    private static DeviceBinding device(KeyCall<?> call) {
        return call.keys()
                .device()
                .orElseThrow(() -> Refusal.conflict(
                                "Token " + Wording.quote(call.keys().tokenLabel())
                                        + " keeps its keys in software. Create a token in a device.")
                        .because(KeyRefusal.NO_DEVICE));
    }

    private List<ExistingKey> existing(KeyCall<?> call) {
        return ask(call, DeviceCustodian::keys).stream()
                .map(AdoptionResource::entry)
                .sorted(Comparator.comparing(ExistingKey::obstacle).thenComparing(ExistingKey::label))
                .toList();
    }

    private <T> T ask(KeyCall<?> call, Function<DeviceCustodian, Outcome<T>> question) {
        DeviceBinding device = device(routes.asUser(call));
        Outcome<T> answer = routes.node()
                .local()
                .devices()
                .of(device)
                .map(it -> DeviceCustodian.until(call.api().deadlineNanos(), () -> question.apply(it)))
                .orElse(Outcome.refused(Fault.DEVICE_ERROR));
        String name = "Device " + Wording.quote(device.name());
        return switch (answer) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Fault fault, var _)
            when fault == Fault.KEY_HANDLE_INVALID ->
                throw new Refusal(ProblemKind.NOT_FOUND, name + " has no such key. See 'craton-admin device keys'.");
            case Outcome.Refused<T>(Fault fault, var _)
            when fault == Fault.TEMPLATE_INCOMPLETE ->
                throw Refusal.conflict(name + " has several such keys. Give both the label and the ID.");
            case Outcome.Refused<T> _ ->
                throw new Refusal(
                        ProblemKind.UNAVAILABLE, name + " did not list its keys. See 'craton-admin device list'.");
        };
    }

    private static ExistingKey entry(FoundKey found) {
        Attributes key = found.attributes();
        return new ExistingKey(
                new String(found.label().toByteArray(), StandardCharsets.UTF_8),
                found.id().toHex(),
                KeySpec.describe(key),
                KeyPurpose.USAGES.stream()
                        .filter(key::flag)
                        .map(KeyWording::word)
                        .toList(),
                found.obstacle().orElse(""));
    }

    private KeyRoutes.Plan<DeviceApi.Adopted> adopt(KeyCall<DeviceApi.AdoptRequest> call) {
        Octets label = Octets.utf8(Objects.requireNonNullElse(call.request().label(), ""));
        Octets id = KeyResource.id(Objects.requireNonNullElse(call.request().id(), ""));
        if (label.isEmpty() && id.isEmpty()) {
            throw Refusal.malformed("Select the key by its label, its ID, or both.");
        }
        Set<KeyPurpose> kept = KeyPurpose.parse(call.request().usage());
        FoundKey found = ask(call, device -> device.find(label, id));
        ExistingKey key = entry(found);
        if (!key.obstacle().isEmpty()) {
            throw Refusal.conflict("The key cannot be adopted: " + key.obstacle() + ".");
        }
        String name = Objects.requireNonNullElse(call.request().name(), key.label());
        if (name.isBlank()) {
            throw Refusal.malformed("The key needs a name in the token.").because(Problem.Cause.NAME_REQUIRED);
        }
        String words = " the " + key.algorithm() + " key "
                + (key.label().isEmpty() ? "with ID " + key.id() : Wording.quote(key.label())) + " of device "
                + Wording.quote(device(call).name()) + (name.equals(key.label()) ? "" : " as " + Wording.quote(name))
                + " into ";
        return new KeyRoutes.Plan<>(token -> "Adopt" + words + token, key, () -> {
            List<ObjectHandle> parts = call.keys().adopt(name, label, id, found.attributes(), kept);
            return new DeviceApi.Adopted(
                    KeyWording.handle(parts.getFirst()),
                    "Adopted" + words + "token " + Wording.quote(call.keys().tokenLabel())
                            + ". The key in the device is unchanged.");
        });
    }
}
