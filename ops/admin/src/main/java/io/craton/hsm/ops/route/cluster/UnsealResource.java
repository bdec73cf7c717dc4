package io.craton.hsm.ops.route.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.keyring.unseal.SealedPeers;
import io.craton.hsm.ops.keyring.unseal.UnsealService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Takes a passphrase or a share, without sign-in. {@link UnsealService} limits and audits the attempts. */
public final class UnsealResource {
    private UnsealResource() {}

    /** @param secret the passphrase, or one share */
    record Submission(Pin secret) {}

    /**
     * @param share the number of the share; absent for a passphrase, like the threshold
     * @param submitted the numbers of the shares that wait for others
     * @param unsealed the nodes that this submission has unsealed
     * @param sealed the reachable nodes that are still sealed
     * @param words all this in one or two sentences
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Progress(
            @Nullable Integer share,
            @Nullable Integer threshold,
            List<Integer> submitted,
            List<String> unsealed,
            List<String> sealed,
            String words) {}

    public static List<Route<?, ?>> routes(Supplier<Optional<UnsealService>> service) {
        return List.of(
                new Route<>(
                        AdminOperation.UNSEAL_RECIPIENTS,
                        Nothing.class,
                        SealedPeers.Recipients.class,
                        _ -> recipients(ServingNode.require(service.get()))),
                new Route<>(
                        AdminOperation.UNSEAL,
                        Submission.class,
                        Progress.class,
                        call -> submit(ServingNode.require(service.get()), call)));
    }

    private static SealedPeers.Recipients recipients(UnsealService service) {
        return service.recipients()
                .orElseThrow(() -> Refusal.conflict("This node's key file is not protected; use the sealed node."));
    }

    private static Progress submit(UnsealService service, ApiCall<Submission> call) {
        if (call.request().secret().length() > KeyProtectionResource.MAX_PASSPHRASE_BYTES) {
            throw Refusal.malformed("The secret is too long.");
        }
        try (Secret secret = call.request().secret().into(SecretMemory.ofProcess())) {
            return switch (service.submit(secret, call.source(), call.requestId())) {
                case UnsealService.Accepted it ->
                    new Progress(
                            it.share() == 0 ? null : it.share(),
                            it.share() == 0 ? null : it.threshold(),
                            it.submitted(),
                            it.unsealed(),
                            it.sealed(),
                            words(it));
                case UnsealService.Refused(UnsealService.Reason reason, String detail) ->
                    throw new Refusal(kind(reason), Wording.capitalized(detail) + ".");
            };
        }
    }

    private static ProblemKind kind(UnsealService.Reason reason) {
        return switch (reason) {
            case NOT_SEALED -> ProblemKind.CONFLICT;
            case WRONG_SECRET -> ProblemKind.WRONG_SECRET;
            case TOO_MANY_ATTEMPTS -> ProblemKind.TOO_MANY_ATTEMPTS;
            case UNAVAILABLE -> ProblemKind.UNAVAILABLE;
        };
    }

    private static String words(UnsealService.Accepted it) {
        String words = it.share() == 0 ? "Passphrase accepted." : "Share " + it.share() + " accepted.";
        if (!it.submitted().isEmpty()) {
            words += " " + it.submitted().size() + " of " + it.threshold() + " required shares submitted ("
                    + it.submitted().stream().map(String::valueOf).collect(Collectors.joining(", ")) + ").";
        }
        if (!it.unsealed().isEmpty()) {
            words += " Unsealed: " + String.join(", ", it.unsealed()) + ".";
        }
        return it.sealed().isEmpty() ? words : words + " Still sealed: " + String.join(", ", it.sealed()) + ".";
    }
}
