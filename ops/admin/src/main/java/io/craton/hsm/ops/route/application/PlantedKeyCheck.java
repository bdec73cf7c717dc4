package io.craton.hsm.ops.route.application;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.ServingServices;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a new grant by label or ID that meets the key of a stranger (docs/concepts/access.md). It has no PIN, and sees
 * what {@link GrantHint} sees.
 */
final class PlantedKeyCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Logger LOG = LoggerFactory.getLogger(PlantedKeyCheck.class);

    private PlantedKeyCheck() {}

    /** Returns the grant, or throws a {@link Refusal}. Blocks for a few seconds at most. */
    static Grant checked(NodeAccess node, ApiCall<?> call, String grantee, Grant grant) {
        // An owner, or both names of a key, say exactly whose key is meant.
        List<KeyCondition> names =
                grant.keys().stream().filter(KeyCondition::isName).toList();
        if (grant.namesOwner() || names.size() != 1) {
            return grant;
        }
        ApiCall<?> brief = call.withDeadline(System.nanoTime() + TIMEOUT.toNanos());
        for (SlotId slot : slotsOf(node, grant)) {
            problem(node, brief, slot, grantee, grant, names.getFirst()).ifPresent(problem -> {
                throw Refusal.conflict(problem);
            });
        }
        return grant;
    }

    private static List<SlotId> slotsOf(NodeAccess node, Grant grant) {
        return grant.slots().isAll()
                ? node.ifServing(ServingServices::admin).stream()
                        .flatMap(admin -> admin.tokenSlots(System.nanoTime() + TIMEOUT.toNanos() / 2).found().stream())
                        .toList()
                : grant.slots().numbers().stream().map(SlotId::new).toList();
    }

    private static Optional<String> problem(
            NodeAccess node, ApiCall<?> call, SlotId slot, String grantee, Grant grant, KeyCondition name) {
        try {
            List<Key> keys = OperatorApplication.keys(node, call, slot)
                    .list(searchText(name))
                    .keys();
            return ofOwner(keys, slot, grant, name)
                    .or(() -> planted(
                            keys,
                            slot,
                            grant,
                            grantee,
                            node.serving().keyGrants().applications().get()));
        } catch (Refusal unanswered) {
            // Applications must stay manageable while a token is unavailable.
            LOG.info("A grant was not compared with the keys in slot {}: {}", slot.value(), unanswered.getMessage());
            return Optional.empty();
        }
    }

    private static String searchText(KeyCondition name) {
        return name.type() == AttributeType.ID && name.isPrefix()
                ? ""
                : name.text().replace("*", "");
    }

    /** The grant would not cover such a key, so it could never work. A prefix just leaves it out. */
    private static Optional<String> ofOwner(List<Key> keys, SlotId slot, Grant grant, KeyCondition name) {
        if (name.isPrefix() || keys.stream().flatMap(GrantHint::objects).anyMatch(it -> grant.selects(slot, it))) {
            return Optional.empty();
        }
        return keys.stream()
                .filter(key -> GrantHint.objects(key).anyMatch(name::matches))
                .flatMap(key -> key.owner().stream()
                        .map(owner -> "The key " + quoted(key) + " belongs to the owner " + Wording.quote(owner.text())
                                + ". To share it, name that owner in the grant. Otherwise rename the key."))
                .findFirst();
    }

    private static Optional<String> planted(
            List<Key> keys, SlotId slot, Grant grant, String grantee, Map<String, AccessPolicy> policies) {
        for (Key key : keys) {
            for (Key.Version version : key.versions()) {
                String creator = version.application().orElse(grantee);
                AccessPolicy policy = policies.getOrDefault(creator, AccessPolicy.NONE);
                if (!creator.equals(grantee)
                        && GrantHint.objects(version)
                                .anyMatch(it ->
                                        policy.permits(Right.CREATE, slot, it) && policy.plantsOn(grant, slot, it))) {
                    return Optional.of("The key " + quoted(key) + " was created by the application "
                            + Wording.quote(creator) + ", which has no grant for that label or ID. To share the key,"
                            + " name both its label and its ID in the grant. Otherwise rename or destroy it.");
                }
            }
        }
        return Optional.empty();
    }

    private static String quoted(Key key) {
        return Wording.quote(Printable.shortened(key.name()));
    }
}
