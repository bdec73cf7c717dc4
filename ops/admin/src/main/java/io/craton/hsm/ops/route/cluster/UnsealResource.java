package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.Recipient;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.Recipients;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.UnsealProgress;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.UnsealRequest;
import io.craton.hsm.ops.keyring.unseal.UnsealService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Takes a passphrase or a share, without sign-in. {@link UnsealService} limits and audits the attempts. */
public final class UnsealResource {
    private UnsealResource() {}

    public static List<Route<?, ?>> routes(Supplier<Optional<UnsealService>> service) {
        return List.of(
                Route.of(
                        ClusterKeyApi.UNSEAL_RECIPIENTS,
                        _ -> recipients(service.get().orElseThrow(Refusals::starting))),
                Route.of(ClusterKeyApi.UNSEAL, call -> submit(service.get().orElseThrow(Refusals::starting), call)));
    }

    private static Recipients recipients(UnsealService service) {
        return service.recipients()
                .map(it -> new Recipients(
                        it.node(),
                        it.key(),
                        it.others().stream()
                                .map(other -> new Recipient(other.node(), other.host(), other.key()))
                                .toList(),
                        it.revokedKeys()))
                .orElseThrow(() -> Refusal.conflict("This node's key file is not protected; use the sealed node."));
    }

    private static UnsealProgress submit(UnsealService service, ApiCall<UnsealRequest> call) {
        if (call.request().secret().length() > KeyProtectionResource.MAX_PASSPHRASE_BYTES) {
            throw Refusal.malformed("The secret is too long.");
        }
        try (Secret secret = call.request().secret().into(SecretMemory.ofProcess())) {
            return switch (service.submit(secret, call.source(), call.requestId())) {
                case UnsealService.Accepted it ->
                    new UnsealProgress(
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
