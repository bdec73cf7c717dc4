package io.craton.hsm.actors.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeConsensus;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a node may report without a leadership check. */
class EdgeTokenTest {
    private static final SlotId SLOT = new SlotId(0);
    private static final ApplicationId APPLICATION = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
    private static final ApplicationId OTHER = new ApplicationId(Octets.ofHex("01".repeat(ApplicationId.BYTES)));
    private static final long TERM = 1;
    private static final long WEB = 8;
    private static final long MAIL = 9;

    private final NodeMemory memory = new NodeMemory(FakeConsensus.idle(), 192L << 20, 0);
    private final EdgeToken token = token();

    private EdgeToken token() {
        try (ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES])) {
            return new EdgeToken(SLOT, key.sealer(Purpose.LEASE), memory);
        }
    }

    private void learns(Optional<Role> login, long stamp) {
        renews(TERM, stamp, List.of());
        token.store(APPLICATION, new TokenReply.SessionFacts(true, login, TERM, stamp));
    }

    @Test
    void knowsWhoIsLoggedInUntilThatIsTakenAway() {
        learns(Optional.of(Role.USER), 5);
        assertThat(token.login(APPLICATION)).contains(Role.USER);

        List<ApplicationId> out = List.of(APPLICATION);
        token.revoked(TERM, new Revocation(5, 6, List.of(), out, out, List.of()));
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

    @Test
    void dropsOnlyTheAnswersThatARevocationMarks() {
        learnsTwoNames();

        token.revoked(TERM, marking(5, WEB));

        assertThat(cachedNames()).containsExactly(MAIL);
    }

    @Test
    void keepsItsAnswersThroughLoginsAndLogoutsOfOthersButNotOfTheApplication() {
        learnsTwoNames();
        List<ApplicationId> other = List.of(OTHER);

        token.revoked(TERM, new Revocation(5, 6, List.of(), other, other, List.of()));
        assertThat(cachedNames()).containsExactly(WEB, MAIL);
        assertThat(token.isUserUnderLease(APPLICATION)).isTrue();

        token.revoked(TERM, new Revocation(6, 7, List.of(), List.of(APPLICATION), List.of(APPLICATION), List.of()));
        assertThat(cachedNames()).isEmpty();
        assertThat(token.isUserUnderLease(APPLICATION)).isFalse();
    }

    @Test
    void givesAClientANewStampOnlyForAChangedObjectOrItsOwnLogout() {
        learns(Optional.of(Role.USER), 5);
        List<ApplicationId> other = List.of(OTHER);

        token.revoked(TERM, new Revocation(5, 6, List.of(), other, other, List.of()));
        assertThat(token.stampFor(APPLICATION)).isEqualTo(5);

        token.revoked(TERM, new Revocation(6, 7, List.of(ObjectHandle.ofToken(1)), List.of(), List.of(), List.of()));
        assertThat(token.stampFor(APPLICATION)).isEqualTo(7);

        token.revoked(TERM, new Revocation(7, 8, List.of(), List.of(APPLICATION), List.of(APPLICATION), List.of()));
        assertThat(token.stampFor(APPLICATION)).isEqualTo(8);
    }

    @Test
    void cachesNoAnswerThatARevocationHasOvertakenOrThatOvertakesOne() {
        learns(Optional.of(Role.USER), 5);
        token.revoked(TERM, marking(5, WEB));

        assertThat(finds(WEB, TERM, 5, Long.MAX_VALUE)).isFalse();
        assertThat(finds(MAIL, TERM, 7, Long.MAX_VALUE)).isFalse();
        assertThat(cachedNames()).isEmpty();
    }

    @Test
    void catchesUpWithTheRevocationsInAGrant() {
        learnsTwoNames();
        token.revoked(TERM, marking(5, 77));

        renews(TERM, 8, List.of(marking(5, 77), marking(6, WEB), marking(7, 78)));

        assertThat(cachedNames()).containsExactly(MAIL);
        assertThat(token.revoked(TERM, marking(7, 78))).isFalse();
    }

    @Test
    void dropsAllAnswersIfItCannotLearnWhatItHasMissed() {
        learnsTwoNames();
        token.revoked(TERM, marking(6, 77));
        assertThat(cachedNames()).isEmpty();

        finds(WEB, TERM, 7, Long.MAX_VALUE);
        renews(TERM + 1, 9, List.of());
        assertThat(cachedNames()).isEmpty();
        assertThat(cacheUse().usedBytes()).isZero();
    }

    @Test
    void keepsItsAnswersUnderANewLeaderThatHasChangedNothing() {
        learnsTwoNames();

        token.revoked(TERM + 1, Revocation.everything(5));
        renews(TERM + 1, 5, List.of());

        assertThat(cachedNames()).containsExactly(WEB, MAIL);
    }

    @Test
    void usesNoAnswerWithoutALeaseWithOtherGrantsOrAfterADateOfItsKey() {
        learnsTwoNames();
        assertThat(token.cachedAnswer(APPLICATION, question(WEB), AccessPolicy.NONE))
                .isNull();

        finds(WEB, TERM, 5, 0);
        assertThat(cachedNames()).containsExactly(MAIL);

        token.giveBack();
        assertThat(cachedNames()).isEmpty();
    }

    @Test
    void keepsTheNewestAnswersWithinTheShareOfTheApplication() {
        learns(Optional.of(Role.USER), 5);
        long count = 2 * cacheUse().limitBytes() / 4_096;

        for (long name = 1; name <= count; name++) {
            renews(TERM, 5, List.of());
            finds(name, TERM, 5, Long.MAX_VALUE);
        }

        renews(TERM, 5, List.of());
        assertThat(LongStream.rangeClosed(count - 100, count)).allMatch(this::isCached);
        assertThat(LongStream.rangeClosed(1, count / 2)).noneMatch(this::isCached);
        assertThat(cacheUse().usedBytes()).isLessThanOrEqualTo(cacheUse().limitBytes() * 3 / 4);
    }

    private MemoryBudget.Use cacheUse() {
        return memory.reports().stream()
                .filter(it -> it.budget() == NodeMemory.Budget.CACHES)
                .findFirst()
                .orElseThrow()
                .use();
    }

    private void learnsTwoNames() {
        learns(Optional.of(Role.USER), 5);
        finds(WEB, TERM, 5, Long.MAX_VALUE);
        finds(MAIL, TERM, 5, Long.MAX_VALUE);
        assertThat(cachedNames()).containsExactly(WEB, MAIL);
    }

    private void renews(long term, long stamp, List<Revocation> missed) {
        token.renewed(new TokenReply.Renewed(term, stamp, 1, TokenPolicy.DEFAULT, missed), System.nanoTime());
    }

    private static Revocation marking(long fromStamp, long name) {
        return new Revocation(fromStamp, fromStamp + 1, List.of(), List.of(), List.of(), List.of(-name));
    }

    private List<Long> cachedNames() {
        return Stream.of(WEB, MAIL).filter(this::isCached).toList();
    }

    private boolean isCached(long name) {
        return token.cachedAnswer(APPLICATION, question(name), AccessPolicy.UNRESTRICTED) != null;
    }

    private static KeyQuestion question(long name) {
        return new KeyQuestion.Find(KeySelector.name("key-" + name));
    }

    private boolean accepts(long term, long stamp) {
        return finds(WEB, term, stamp, Long.MAX_VALUE);
    }

    /** A name is a number, which also gives its object and its mark. */
    private boolean finds(long name, long term, long stamp, long validMillis) {
        ObjectHandle object = ObjectHandle.ofToken(name);
        Principal shop = new Principal.Application(new Peer.Named("shop", "test").caller(), AccessPolicy.UNRESTRICTED);
        return token.storeIfLeased(
                new Call(shop, APPLICATION, 1, 1, System.nanoTime(), 0),
                question(name),
                new TokenReply.LookedUp(
                        new KeyQuestion.Searched(new SearchPage(List.of(), object, true)),
                        new TokenReply.LeasedObject(
                                object,
                                false,
                                Octets.ofHex("01"),
                                Attributes.NONE,
                                VersionConstraints.NONE,
                                false,
                                object,
                                Optional.empty(),
                                List.of(),
                                Optional.of(Role.USER),
                                term,
                                stamp,
                                List.of()),
                        List.of(-name),
                        validMillis),
                System.nanoTime());
    }

    @Test
    void learnsTheDeviceOfANewTokenAlthoughARestoreHasLoweredTheSessionNumbers() {
        Optional<DeviceBinding> device = Optional.of(new DeviceBinding("hsm", Arrangement.SINGLE));
        long beforeBoth = System.nanoTime();
        token.noteDevice(SessionHandle.of(token.slot(), 900), Optional.empty(), beforeBoth);

        token.noteDevice(SessionHandle.of(token.slot(), 5), device, System.nanoTime() + 1);
        token.noteDevice(SessionHandle.of(token.slot(), 4), Optional.empty(), beforeBoth);

        assertThat(token.device()).isEqualTo(device);
    }
}
