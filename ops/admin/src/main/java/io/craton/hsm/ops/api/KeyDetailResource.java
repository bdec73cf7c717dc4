package io.craton.hsm.ops.api;

import io.craton.hsm.actors.HsmRequest;
import io.craton.hsm.actors.Input;
import io.craton.hsm.actors.OperationSpec;
import io.craton.hsm.actors.admin.ObjectSummary;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.crypto.encoding.CertificationRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Lists and shows keys, and signs certificate requests with them. */
final class KeyDetailResource {
    private static final int MAX_NAMES = 100;
    private static final int MAX_NAME_CHARS = 1_024;

    /**
     * @param subject a distinguished name (RFC 4514), such as {@code CN=www.example.com,O=Example}
     * @param names subject alternative names, separated by commas or white space
     */
    record CsrRequest(String subject, @Nullable String names) implements Route.OnRecord {
        List<String> alternativeNames() {
            return names == null
                    ? List.of()
                    : Stream.of(names.split("[,\\s]+", -1))
                            .filter(name -> !name.isEmpty())
                            .toList();
        }
    }

    /** @param csr PEM */
    record Csr(String csr) {}

    private final NodeAccess node;
    private final TokenSessions sessions;
    private final boolean isApprovedMode;

    KeyDetailResource(NodeAccess node, TokenSessions sessions, boolean isApprovedMode) {
        this.node = node;
        this.sessions = sessions;
        this.isApprovedMode = isApprovedMode;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.KEY_LIST,
                        KeyListing.KeySearch.class,
                        KeyListing.KeyList.class,
                        call -> TokenAccess.of(
                                node,
                                sessions,
                                call,
                                access -> new KeyListing(access, call.request(), now(access)).list())),
                new Route<>(
                        AdminOperation.KEY_SHOW,
                        Route.Nothing.class,
                        KeyDetails.class,
                        call -> withKey(call, this::show)),
                new Route<>(
                                AdminOperation.KEY_CSR,
                                CsrRequest.class,
                                Csr.class,
                                call -> withKey(call, (access, key) -> sign(access, key, call.request())))
                        .describedBy(call -> withKey(call, (access, key) -> describe(access, key, call))));
    }

    private KeyEntry.Circumstances now(TokenAccess access) {
        return KeyEntry.Circumstances.of(access.admin(), isApprovedMode);
    }

    private <R> RouteResult<R> withKey(ApiCall<?> call, BiFunction<TokenAccess, ObjectSummary, RouteResult<R>> next) {
        return TokenAccess.of(
                node,
                sessions,
                call,
                access -> access.object(call.parameter("key")).then(key -> next.apply(access, key)));
    }

    private RouteResult<KeyDetails> show(TokenAccess access, ObjectSummary object) {
        return access.groupOf(object)
                .then(group -> access.objects(
                        group.handles().stream().map(KeyEntry::handle).toList()))
                .then(objects -> RouteResult.of(new KeyGroup(objects)))
                .then(group -> KeyDetails.of(
                        access,
                        group,
                        now(access),
                        permitted(access.slot(), group.main().attributes())));
    }

    private Optional<List<String>> permitted(SlotId slot, Attributes key) {
        return node.applications()
                .map(registry -> registry.permitted(slot, key).stream()
                        .map(RegisteredApplication::name)
                        .toList());
    }

    private RouteResult<ChangeSummary> describe(TokenAccess access, ObjectSummary key, ApiCall<CsrRequest> call) {
        List<String> names = call.request().alternativeNames();
        return unsigned(key, call.request())
                .then(_ -> TokenWords.describe(
                        node,
                        access.slot(),
                        call,
                        token -> "Sign a certificate request for "
                                + ChangeSummary.quote(call.request().subject())
                                + (names.isEmpty() ? "" : " (" + String.join(", ", names) + ")")
                                + " with " + ObjectView.of(key).inWords() + " in " + token.name()));
    }

    private static RouteResult<Csr> sign(TokenAccess access, ObjectSummary key, CsrRequest request) {
        KeyState state = KeyEntry.Circumstances.of(access.admin(), false).stateOf(key.attributes());
        if (state != KeyState.ACTIVE) {
            return RouteResult.refused(
                    ProblemKind.REFUSED, "This key is " + state.word() + ". Only an active key can sign.");
        }
        return unsigned(key, request).then(unsigned -> {
            OperationSpec use = new OperationSpec(unsigned.mechanism(), MechanismParameters.None.NONE, key.object());
            return access.ask(session -> new HsmRequest.Sign(session, use, Input.of(unsigned.toBeSigned())))
                    .then(signature -> RouteResult.of(new Csr(unsigned.pem(signature))));
        });
    }

    private static RouteResult<CertificationRequest> unsigned(ObjectSummary key, CsrRequest request) {
        if (!KeyGroup.is(key, ObjectClass.PRIVATE_KEY) || !key.attributes().flag(AttributeType.SIGN)) {
            return RouteResult.refused(ProblemKind.REFUSED, "A certificate request needs a private key that may sign.");
        }
        if (key.attributes().flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            return RouteResult.refused(
                    ProblemKind.REFUSED, "This key needs the PIN for each use. Create the request through PKCS#11.");
        }
        List<String> names = request.alternativeNames();
        if (names.size() > MAX_NAMES
                || Stream.concat(names.stream(), Stream.of(request.subject()))
                        .anyMatch(name -> name.length() > MAX_NAME_CHARS)) {
            return RouteResult.refused(
                    ProblemKind.TOO_LARGE,
                    "A request can have " + MAX_NAMES + " names of up to " + MAX_NAME_CHARS + " characters.");
        }
        try {
            return RouteResult.of(CertificationRequest.of(key.attributes(), subject(request.subject()), names));
        } catch (IllegalArgumentException e) {
            return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private static X500Principal subject(String text) {
        String expected = "The subject must be a distinguished name, such as CN=www.example.com,O=Example.";
        if (text.isBlank()) {
            throw new IllegalArgumentException(expected);
        }
        try {
            return new X500Principal(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(expected, e);
        }
    }
}
