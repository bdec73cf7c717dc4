package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.keyring.KeyLock;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.core.keyring.ProtectionState;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.seal.KeyLocks;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.NodeProtection;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.ProtectRequest;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.Protection;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.GivenApprovals;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Shows and switches the protection of the cluster key files. */
public final class KeyProtectionResource {
    private static final Impact REPLACEMENT = Impact.of(AdminOperation.CLUSTER_KEY_PROTECT);
    /** A stolen key file can be attacked offline, so a passphrase must be much longer than a PIN. */
    static final int MIN_PASSPHRASE_CHARACTERS = 16;

    /** {@code craton-admin unseal} reads no more. */
    static final int MAX_PASSPHRASE_BYTES = 1024;

    private final NodeAccess node;

    public KeyProtectionResource(NodeAccess node) {
        this.node = node;
    }

    /** A request that has the fields which its method needs. */
    private record Checked(ProtectionMethod method, Optional<ShareSet> set) {}

    public interface ServiceCall<R> {
        R ask(KeyProtectionService service) throws UnavailableException;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(ClusterKeyApi.PROTECTION_SHOW, _ -> ask(node, service -> view(service, service.agreed()))),
                Route.of(ClusterKeyApi.PROTECT, call -> {
                            Checked change = checked(call.request());
                            checkUsable(node, change.method());
                            return ask(node, service -> protect(service, change, call));
                        })
                        .describedAs(call -> words(checked(call.request())))
                        // A first protection takes the key away from nobody.
                        .assessedBy(_ -> ask(node, KeyProtectionService::isProtected)
                                ? REPLACEMENT
                                : REPLACEMENT.only(Effect.CLUSTER)));
    }

    public static <R> R ask(NodeAccess node, ServiceCall<R> call) {
        try {
            return call.ask(node.serving().keyProtection());
        } catch (UnavailableException e) {
            throw new Refusal(
                    ProblemKind.UNAVAILABLE,
                    "The request failed: " + e.getMessage()
                            + ". Check 'craton-admin cluster key protection' before you try again.");
        }
    }

    private static Checked checked(ProtectRequest request) {
        ProtectionMethod method = ProtectionMethod.named(request.method())
                .orElseThrow(() -> Refusal.malformed("The method must be file, passphrase, shares, tpm or pkcs11."));
        Optional<String> problem = secretProblem(method, request);
        if (problem.isPresent()) {
            throw Refusal.malformed(problem.get());
        }
        try {
            return new Checked(
                    method, Optional.ofNullable(request.shareSet()).map(hex -> ShareSet.decode(Octets.ofHex(hex))));
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("The field shareSet is not the description of a set of shares.");
        }
    }

    private static Optional<String> secretProblem(ProtectionMethod method, ProtectRequest request) {
        boolean hasPassphrase = request.passphrase() != null;
        boolean hasShares = request.shares() != null;
        if (hasShares != (request.shareSet() != null)) {
            return Optional.of("The fields shareSet and shares must be given together.");
        }
        return Optional.ofNullable(
                switch (method) {
                    case FILE -> hasPassphrase || hasShares ? "A plain file takes no passphrase or shares." : null;
                    case PASSPHRASE ->
                        !hasPassphrase || hasShares ? "This method takes a passphrase, and no shares." : null;
                    case SHARES -> hasPassphrase || !hasShares ? "This method takes shares, and no passphrase." : null;
                    case TPM, PKCS11 ->
                        hasPassphrase == hasShares
                                ? "A device needs either a passphrase or shares, for recovery."
                                : null;
                });
    }

    private static String words(Checked change) {
        String secret = change.set()
                .map(set -> set.threshold() + " of " + set.count() + " shares of set "
                        + set.id().toHex())
                .orElse("a passphrase that the requester chooses");
        return switch (change.method()) {
            case FILE -> "Store the cluster key in plain text on every node";
            case PASSPHRASE, SHARES -> "Protect the cluster key with " + secret + ": nodes then start sealed";
            case TPM, PKCS11 ->
                "Protect the cluster key with each node's device ("
                        + change.method().word() + "), and for recovery with " + secret;
        };
    }

    /** Refuses a method that the cluster or this node cannot use. */
    public static void checkUsable(NodeAccess node, ProtectionMethod method) {
        Optional<String> obstacle = node.serving().keyProtection().obstacle(method);
        if (obstacle.isPresent()) {
            throw Refusal.conflict("This node cannot use the method: " + obstacle.get() + ".");
        }
    }

    private Protection protect(KeyProtectionService service, Checked change, ApiCall<ProtectRequest> call)
            throws UnavailableException {
        Pin passphrase = call.request().passphrase();
        Pin shares = call.request().shares();
        Optional<KeyLock> lock = Optional.empty();
        if (passphrase != null) {
            int characters = passphrase.length();
            try (Secret secret = passphrase.into(SecretMemory.ofProcess())) {
                if (characters < MIN_PASSPHRASE_CHARACTERS
                        || secret.length() > MAX_PASSPHRASE_BYTES
                        || hasLineBreak(secret)) {
                    throw Refusal.malformed("The passphrase must be one line of at least " + MIN_PASSPHRASE_CHARACTERS
                            + " characters and at most " + MAX_PASSPHRASE_BYTES + " bytes.");
                }
                lock = Optional.of(service.lockWith(secret));
            }
        } else if (shares != null) {
            try {
                lock = Optional.of(lockWith(change.set().orElseThrow(), shares));
            } catch (InvalidShareException e) {
                throw Refusal.malformed("The shares cannot be used: " + e.getMessage() + ".");
            }
        }
        return service.switchTo(
                        change.method(),
                        lock,
                        call.isClearedFor(REPLACEMENT, node.local().approvalRules()))
                .map(switched -> view(service, switched))
                .orElseThrow(() -> Refusal.conflict(GivenApprovals.OVERTAKEN));
    }

    private static boolean hasLineBreak(Secret secret) {
        return secret.withBytes(
                bytes -> IntStream.range(0, bytes.length).anyMatch(at -> bytes[at] == '\n' || bytes[at] == '\r'));
    }

    private static KeyLock lockWith(ShareSet set, Pin list) throws InvalidShareException {
        List<Share> shares = new ArrayList<>();
        byte[] text;
        try (Secret secret = list.into(SecretMemory.ofProcess())) {
            text = secret.withBytes(byte[]::clone);
        }
        try {
            shares.addAll(Share.parseList(text));
            return KeyLocks.withShares(set, shares);
        } finally {
            Arrays.fill(text, (byte) 0);
            shares.forEach(Share::close);
        }
    }

    public static Protection view(KeyProtectionService service, ProtectionState state) {
        KeyProtection wanted = state.wanted();
        Optional<ShareSet> set = wanted.shareSet();
        List<NodeProtection> nodes = service.members().stream()
                .map(name -> new NodeProtection(
                        name,
                        state.methodOf(name).word(),
                        state.isAppliedBy(name),
                        state.methodOf(name) == ProtectionMethod.FILE,
                        service.sealedNodes().contains(name),
                        state.problemOf(name).orElse(null)))
                .toList();
        return new Protection(
                wanted.method().word(),
                wanted.generation(),
                wanted.method().usesDevice()
                        ? wanted.lock().orElseThrow().method().word()
                        : null,
                set.map(it -> it.id().toHex()).orElse(null),
                set.map(ShareSet::threshold).orElse(null),
                set.map(ShareSet::count).orElse(null),
                nodes.stream().allMatch(NodeProtection::current),
                nodes);
    }
}
