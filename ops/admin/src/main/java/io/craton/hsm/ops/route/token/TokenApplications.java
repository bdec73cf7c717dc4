package io.craton.hsm.ops.route.token;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.token.TokenDeletion;
import io.craton.hsm.ops.api.token.SlotGrants;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the registry of applications says about tokens. Thread-safe. */
record TokenApplications(NodeAccess node) {
    SlotGrants grants(SlotId slot) {
        return new SlotGrants(
                namesWith(grant -> !grant.slots().isAll() && grant.covers(slot)),
                namesWith(grant -> grant.slots().isAll()));
    }

    private List<String> namesWith(Predicate<Grant> wanted) {
        return registered().stream()
                .filter(application -> application.policy().grants().stream().anyMatch(wanted))
                .map(RegisteredApplication::name)
                .toList();
    }

    private List<RegisteredApplication> registered() {
        return node.ifServing(ServingServices::applications)
                .map(service -> service.current().applications())
                .orElse(List.of());
    }

    /** What {@link #withdraw} takes away. */
    List<TokenDeletion.FormerGrant> grantsNaming(SlotId slot) {
        return registered().stream()
                .flatMap(application -> application.policy().grants().stream()
                        .filter(grant -> !grant.slots().isAll() && grant.covers(slot))
                        .map(grant -> new TokenDeletion.FormerGrant(
                                Peer.ownerOf(application),
                                new Grant(SlotSet.of(slot), grant.keys(), grant.rights()).text())))
                .toList();
    }

    /** The grants of the applications that still exist and are not revoked, by their names. */
    private SortedMap<String, List<Grant>> returning(TokenDeletion deletion) {
        Map<OwnerId, List<Grant>> former = deletion.grants().stream()
                .collect(Collectors.groupingBy(
                        TokenDeletion.FormerGrant::application,
                        Collectors.mapping(it -> Grant.parse(it.text()), Collectors.toList())));
        SortedMap<String, List<Grant>> byName = new TreeMap<>();
        for (RegisteredApplication application : registered()) {
            if (!application.revoked() && former.get(Peer.ownerOf(application)) instanceof List<Grant> grants) {
                byName.put(application.name(), grants);
            }
        }
        return byName;
    }

    List<String> formerHolders(TokenDeletion deletion) {
        return List.copyOf(returning(deletion).keySet());
    }

    /**
     * Gives the grants back. Those on approval come first, because they restrict the others.
     *
     * @return the applications that lack some of theirs
     */
    List<String> giveBack(TokenDeletion deletion, ApiCall<?> call) {
        return returning(deletion).entrySet().stream()
                .filter(it -> !it.getValue().stream()
                        .sorted(Comparator.comparing(grant -> !grant.rights().contains(Right.ON_APPROVAL)))
                        .allMatch(grant -> add(it.getKey(), grant, call)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean add(String application, Grant grant, ApiCall<?> call) {
        try {
            return node.ifServing(ServingServices::applications).orElse(null) instanceof ApplicationService service
                    && !(service.change(
                                    new ApplicationCommand.AddGrant(application, grant),
                                    call.caller().id().toString())
                            instanceof ApplicationService.Result.Refused);
        } catch (UnavailableException _) {
            return false;
        }
    }

    /** Removes the slot from all grants that name it. */
    void withdraw(SlotId slot, ApiCall<?> call) {
        try {
            if (node.ifServing(ServingServices::applications).orElse(null) instanceof ApplicationService service
                    && service.change(
                                    new ApplicationCommand.WithdrawSlot(slot),
                                    call.caller().id().toString())
                            instanceof ApplicationService.Result.Refused(var refusal)) {
                throw Refusal.conflict(refusal.message());
            }
        } catch (UnavailableException e) {
            throw new Refusal(
                    ProblemKind.UNAVAILABLE,
                    "The token was not deleted, because its grants could not be removed: " + e.getMessage() + ".");
        }
    }

    /** Tokens know only a hash of each owner. Registered applications and the caller are recognised by it. */
    Function<OwnerId, String> ownerNames(OperatorId caller) {
        return owner -> owner.equals(new Peer.Operator(caller.folded().toString()).owner())
                ? caller.toString()
                : registered().stream()
                        .filter(it -> owner.equals(Peer.ownerOf(it)))
                        .map(RegisteredApplication::name)
                        .findFirst()
                        .orElse("another operator or client (" + owner + ")");
    }
}
