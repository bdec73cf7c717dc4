package io.craton.hsm.ops.route.transfer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.ops.attest.AttestationService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.key.TokenAccess;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signs statements about the keys of a token. */
public final class StatementResource {
    private static final String NONCE = "[!-~]{8,256}";

    /** @param nonce chosen by the verifier: 8 to 256 ASCII characters without spaces */
    record StatementRequest(@Nullable String nonce) implements Route.OnRecord {}

    /**
     * @param statement PEM: the statement, followed by its chain
     * @param statementSha256 of the statement's DER; the audit record of this request has it too
     */
    record Signed(@Route.Digested String statement, String statementSha256) implements Route.ResultOnRecord {}

    private final NodeAccess node;
    private final TokenSessions sessions;

    public StatementResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.KEY_ATTEST,
                        StatementRequest.class,
                        Signed.class,
                        call -> sign(call, StatementFormat.KEY_ATTESTATION)),
                new Route<>(
                        AdminOperation.KEY_USAGE_STATEMENT,
                        StatementRequest.class,
                        Signed.class,
                        call -> sign(call, StatementFormat.KEY_USAGE)));
    }

    private RouteResult<Signed> sign(ApiCall<StatementRequest> call, String type) {
        String nonce = call.request().nonce();
        if (nonce != null && !nonce.matches(NONCE)) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "The nonce must have 8 to 256 ASCII characters without spaces.");
        }
        return TokenAccess.withKey(node, sessions, call, (access, key) -> {
            // Any application can create a public key or a certificate, with any label and ID.
            if (key.attributes()
                    .objectClass()
                    .filter(ObjectClass::holdsKeyMaterial)
                    .isEmpty()) {
                return RouteResult.refused(ProblemKind.REFUSED, "A statement needs a private or secret key.");
            }
            return new KeyClaims(access, key, node.audit().cluster()).of(type).then(claims -> {
                Optional.ofNullable(nonce).ifPresent(text -> claims.put("nonce", text));
                return sign(node, type, key, claims);
            });
        });
    }

    static RouteResult<Signed> sign(NodeAccess node, String type, ObjectSummary key, ObjectNode claims) {
        Optional<Octets> publicKey = key.attributes().bytes(AttributeType.PUBLIC_KEY_INFO);
        return AttestationKeyResource.ask(node, service -> {
            AttestationService.Statement statement = service.sign(type, publicKey, claims);
            return RouteResult.of(new Signed(statement.pem(), statement.sha256()));
        });
    }
}
