package io.craton.hsm.ops.console;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tokens and keys that the form for a grant offers. Both lists alternate values and their texts.
 *
 * @param tokens empty if the tokens do not answer, which must not prevent a revocation
 * @param keys the labels of the first keys of the inventory; the operator can type any other
 */
public record GrantChoices(List<String> tokens, List<String> keys) {
    private static final int MAX_KEYS = 200;

    static GrantChoices read(RouteCaller api, RouteCaller.Caller caller, Frame frame) {
        if (!frame.may(AdminOperation.APPLICATION_GRANT)) {
            return new GrantChoices(List.of(), List.of());
        }
        List<SlotView> slots = api.call(caller, TokenApi.LIST, new Empty())
                .answer()
                .map(TokenApi.Slots::slots)
                .orElse(List.of());
        return new GrantChoices(
                slots.stream()
                        .flatMap(it -> Stream.of(String.valueOf(it.slot()), title(it, slots)))
                        .toList(),
                // The inventory would wait for a token that does not answer.
                !slots.isEmpty() && slots.stream().allMatch(SlotView::answers) ? keys(api, caller) : List.of());
    }

    private static String title(SlotView slot, List<SlotView> all) {
        String number = " (slot " + slot.slot() + ")";
        if (slot.label().isEmpty()) {
            return (slot.answers() ? "No token yet" : "No answer") + number;
        }
        return slot.label()
                + (all.stream().filter(it -> it.label().equals(slot.label())).count() > 1 ? number : "");
    }

    private static List<String> keys(RouteCaller api, RouteCaller.Caller caller) {
        InventoryApi.InventoryRequest first = new InventoryApi.InventoryRequest(null, null, null, null, null, MAX_KEYS);
        return api.call(caller, InventoryApi.LIST, first).answer().stream()
                .flatMap(it -> it.keys().stream())
                // A grant names a key, not one of its earlier versions.
                .filter(it -> !it.label().isEmpty() && !it.label().endsWith(".v" + it.version()))
                .flatMap(it -> Stream.of(it.label(), it.algorithm() + " in token " + it.token()))
                .toList();
    }
}
