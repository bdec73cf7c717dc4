package io.craton.hsm.ops.route.application;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.ops.api.application.ApplicationEntry.GrantedKey;
import io.craton.hsm.ops.api.application.ApplicationEntry.GrantedKeys;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds the keys that the grants of an application select. It has no PIN, and sees what the inventory sees. */
final class GrantedKeySearch {
    /** Enough to check a grant, and few enough for a page. */
    static final int MAX_KEYS = 20;

    private static final int PAGE_KEYS = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private GrantedKeySearch() {}

    /** Blocks for a few seconds at most. */
    static GrantedKeys of(NodeAccess node, ApiCall<?> call, AccessPolicy policy) {
        ApiCall<?> brief = call.withDeadline(System.nanoTime() + TIMEOUT.toNanos());
        List<GrantedKey> found = new ArrayList<>();
        List<Grant> unmatched = new ArrayList<>(
                policy.grants().stream().filter(Grant::expectsKey).toList());
        boolean complete;
        try {
            TokenSlots slots = node.serving().admin().tokenSlots(brief.deadlineNanos());
            complete = slots.isComplete();
            for (SlotId slot : slots.all().stream().filter(policy::sees).toList()) {
                if (!search(node, brief, slot, policy, found, unmatched)) {
                    complete = false;
                    unmatched.removeIf(it -> it.covers(slot));
                }
            }
            if (!slots.isComplete()) {
                unmatched.removeIf(it ->
                        slots.all().stream().noneMatch(it::covers) || it.slots().isAll());
            }
        } catch (Refusal unanswered) {
            // Applications must stay manageable while a token is unavailable.
            complete = false;
            unmatched.clear();
        }
        return new GrantedKeys(
                found.stream().limit(MAX_KEYS).toList(),
                complete && found.size() <= MAX_KEYS,
                unmatched.stream().map(Grant::text).toList());
    }

    /** Returns whether it has checked every key of the token. */
    private static boolean search(
            NodeAccess node,
            ApiCall<?> call,
            SlotId slot,
            AccessPolicy policy,
            List<GrantedKey> found,
            List<Grant> unmatched) {
        boolean complete = true;
        KeyGroup group = KeyGroup.selectedBy(
                policy.grants().stream().filter(it -> it.covers(slot)).toList());
        ObjectHandle after = new ObjectHandle(0);
        while ((found.size() <= MAX_KEYS || unmatched.stream().anyMatch(it -> it.covers(slot)))
                && call.deadlineNanos() - System.nanoTime() > 0) {
            KeyPage page = OperatorApplication.keys(node, call, slot)
                    .page(group.terms().isEmpty() ? group : group.brief(), "", after, PAGE_KEYS);
            for (Key key : page.keys()) {
                if (key.selectedVersion().isLocked()) {
                    complete = false;
                } else if (GrantHint.objects(key)
                        .anyMatch(object -> policy.grants().stream().anyMatch(it -> it.selects(slot, object)))) {
                    unmatched.removeIf(grant -> GrantHint.objects(key).anyMatch(it -> grant.selects(slot, it)));
                    if (found.size() <= MAX_KEYS) {
                        found.add(new GrantedKey(slot.value(), page.token(), key.name()));
                    }
                }
            }
            if (page.isLast()) {
                return complete;
            }
            after = page.reached();
        }
        return false;
    }
}
