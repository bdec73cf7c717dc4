package io.craton.hsm.ops.kms.vault.transit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.auth.application.ApplicationAuthenticator;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.kms.KmsAccess;
import io.craton.hsm.ops.kms.KmsNode;
import io.craton.hsm.ops.kms.KmsRequest;
import io.craton.hsm.ops.kms.KmsResponse;
import io.craton.hsm.ops.kms.vault.adapter.VaultAdapter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Calls the Vault adapter on a token in memory. The bearer token is the list of the application's rights. */
final class TransitToken {
    record Answer(int status, JsonNode json) {
        JsonNode data() {
            assertThat(status).as("%s", json).isEqualTo(200);
            return json.get("data");
        }

        String text(String n) {
            return data().get(n).asText();
        }

        String error() {
            return json.at("/errors/0").asText();
        }
    }

    final KmsAccess access;
    final VaultAdapter adapter;
    final String rights;

    static ApplicationAuthenticator.Authenticated app(String rights) {
        return new ApplicationAuthenticator.Authenticated(
                new Peer.Named("a" + Math.abs(rights.hashCode() / 2), "test"),
                new AccessPolicy(List.of(Grant.parse("slot=0 keys=all allow=" + rights)), Rates.UNLIMITED),
                null);
    }

    TransitToken(KmsAccess access, String rights) {
        this.access = access;
        this.rights = rights;
        adapter = new VaultAdapter(access, new KmsNode("c", "n", "1", () -> true));
    }

    static TransitToken on(InMemoryNode node) {
        SlotId slot = new SlotId(0);
        node.initialize(slot, "demo");
        RequestId request =
                new RequestId(node.service().admit(new Peer.Operator("anne")).application(), 1);
        try (Secret pin = node.service().secrets().take("1234".getBytes(StandardCharsets.UTF_8))) {
            Refusal.valueOf(node.admin()
                    .tokenManager()
                    .setUnattended(
                            slot,
                            new TokenManager.UserPinProof(
                                    request, node.token(slot).view().serial(), pin),
                            true,
                            System.nanoTime() + 30_000_000_000L));
        }
        return new TransitToken(
                new KmsAccess(
                        new ApplicationAuthenticator() {
                            @Override
                            public Authenticated authenticate(Proof p, String a) {
                                return app(((Proof.Bearer) p).token());
                            }

                            @Override
                            public SignInToken signIn(Proof p, String a) {
                                throw new IllegalStateException();
                            }
                        },
                        node.service(),
                        node.admin().time()),
                "use,create,destroy,lifecycle,export");
    }

    TransitToken as(String r) {
        return new TransitToken(access, r);
    }

    KmsRequest request(String path, String body) {
        return new KmsRequest(
                "POST",
                "/v1/" + path.replace("transit/", "demo/"),
                "",
                Map.of("x-vault-token", List.of(rights)),
                body.getBytes(StandardCharsets.UTF_8),
                "127.0.0.1",
                List.of(),
                System.nanoTime() + 60_000_000_000L);
    }

    KeyService keys() {
        return access.keys(request("", ""), app(rights), "demo");
    }

    Answer post(String path, String json, Object... arguments) {
        KmsRequest request = request(path, json.formatted(arguments).replace('\'', '"'));
        KmsResponse response;
        try {
            response = adapter.handle(request);
        } catch (Refusal r) {
            response = adapter.refused(request, r);
        }
        try {
            return new Answer(response.status(), new ObjectMapper().readTree(response.body()));
        } catch (java.io.IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
