package io.craton.hsm.kms.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.TokenTraffic.Cost;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.kms.KmsFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** As {@link ChangeCostTest}, for the requests that the gateway makes of the calls of PKCS#11. */
class Pkcs11CostTest {
    private static final Attributes ON_TOKEN =
            Attributes.builder().put(AttributeType.TOKEN, true).build();

    private final KmsFixture fixture = new KmsFixture();
    private final TokenAccess token = fixture.keys().token();

    /** The node learns of the login with the first object that it reads under its lease. */
    @BeforeEach
    void useAKey() {
        ObjectHandle first = token.inSession(session -> generation(session, "first"));
        var _ = fixture.node().costOf(() -> token.object(first));
    }

    private static HsmRequest<ObjectHandle> generation(SessionHandle session, String label) {
        return new HsmRequest.GenerateKey(
                session,
                Mechanism.AES_KEY_GEN,
                Template.of(labelled(label).put(AttributeType.VALUE_LEN, 32).build()));
    }

    private static Attributes.Builder labelled(String label) {
        return ON_TOKEN.toBuilder().putText(AttributeType.LABEL, label).putText(AttributeType.ID, label);
    }

    private <R> R inOneCommand(Function<SessionHandle, HsmRequest<R>> request) {
        List<R> result = new ArrayList<>();
        Cost cost = fixture.node().costOf(() -> result.add(token.inSession(request)));
        assertThat(cost.messages()).as("messages of %s", cost).hasSize(1);
        assertThat(cost.commits()).as("commits of %s", cost).isOne();
        assertThat(cost.leadershipChecks()).as("checks of %s", cost).isZero();
        return result.getFirst();
    }

    @Test
    void createsChangesAndDestroysAKeyInOneCommandEach() {
        for (String label : List.of("a", "b")) {
            Attributes secret = labelled(label)
                    .put(ObjectClass.SECRET_KEY)
                    .put(KeyType.GENERIC_SECRET)
                    .put(AttributeType.PRIVATE, true)
                    .build();
            Template value = Template.of(
                    secret, Map.of(AttributeType.VALUE, token.secretMemory().take(new byte[32])));
            ObjectHandle key = inOneCommand(session -> new HsmRequest.CreateObject(session, value));

            var _ = token.object(key);
            inOneCommand(session -> new HsmRequest.SetAttributes(
                    session,
                    key,
                    Template.of(Attributes.builder()
                            .putText(AttributeType.LABEL, "renamed")
                            .build())));

            var _ = token.object(key);
            inOneCommand(session -> new HsmRequest.DestroyObject(session, key));
        }
    }

    @Test
    void generatesAKeyAndAPairInOneCommandEach() {
        Attributes curve = labelled("pair")
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();

        inOneCommand(session -> generation(session, "key"));
        inOneCommand(session -> new HsmRequest.GenerateKeyPair(
                session,
                Mechanism.EC_KEY_PAIR_GEN,
                Template.of(curve),
                Template.of(labelled("pair").build())));
    }
}
