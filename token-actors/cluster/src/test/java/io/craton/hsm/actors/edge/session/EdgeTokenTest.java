package io.craton.hsm.actors.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeConsensus;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

/** What a node may report without a leadership check. */
class EdgeTokenTest {
    private static final SlotId SLOT = new SlotId(0);
    private static final ApplicationId APPLICATION = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
    private static final long TERM = 1;

    private final EdgeToken token = token();

    private static EdgeToken token() {
        try (ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES])) {
            NodeMemory memory = new NodeMemory(FakeConsensus.idle(), 1L << 30, 0);
            return new EdgeToken(SLOT, key.sealer(Purpose.LEASE), memory);
        }
    }

    private void learns(Optional<Role> login, long stamp) {
        token.renewed(new TokenReply.Renewed(TERM, stamp, 1, TokenPolicy.DEFAULT), System.nanoTime());
        token.store(APPLICATION, new TokenReply.SessionFacts(true, login, TERM, stamp));
    }

    @Test
    void knowsWhoIsLoggedInUntilThatIsTakenAway() {
        learns(Optional.of(Role.USER), 5);
        assertThat(token.login(APPLICATION)).contains(Role.USER);

        List<ApplicationId> out = List.of(APPLICATION);
        token.revoked(new EdgeMessage.Revoke(
                SLOT,
                TERM,
                5,
                6,
                List.of(),
                out,
                out,
                TestInbox.<TokenMessage>create().getRef()));
        assertThat(token.login(APPLICATION)).isEmpty();
    }

    /** A login is confirmed before every node has heard of it. */
    @Test
    void asksWhetherSomeoneHasLoggedInMeanwhile() {
        learns(Optional.empty(), 5);

        assertThat(token.isLeased()).isTrue();
        assertThat(token.login(APPLICATION)).isEmpty();
    }

    @Test
    void acceptsALookUpOnlyUnderAValidLeaseOfItsTermAndStamp() {
        learns(Optional.of(Role.USER), 5);

        assertThat(accepts(TERM, 5)).isTrue();
        assertThat(accepts(TERM, 4)).isFalse();
        assertThat(accepts(TERM - 1, 5)).isFalse();
        token.giveBack();
        assertThat(accepts(TERM, 5)).isFalse();
    }

    private boolean accepts(long term, long stamp) {
        ObjectHandle object = ObjectHandle.ofToken(9);
        return token.storeIfLeased(
                APPLICATION,
                new TokenReply.LookedUp(
                        new KeyQuestion.Searched(new SearchPage(List.of(), object, true)),
                        new TokenReply.LeasedObject(
                                object,
                                false,
                                Octets.ofHex("01"),
                                Attributes.NONE,
                                VersionConstraints.NONE,
                                false,
                                Optional.empty(),
                                List.of(),
                                Optional.empty(),
                                term,
                                stamp)));
    }
}
