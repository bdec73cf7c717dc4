package io.craton.hsm.core.key.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.FieldDigest;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.codec.StoredToken;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.repeat.ClientChange.Position;
import io.craton.hsm.core.repeat.RememberedRequest;
import io.craton.hsm.core.repeat.RepeatRefusal;
import io.craton.hsm.core.repeat.RequestLedger;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** After each change, the token is read again from its snapshot, as a new leader does. */
class RepetitionsTest {
    private static final Salt SALT = new Salt(Octets.ofHex("5a".repeat(Salt.BYTES)));
    private static final long T0 = 1_790_000_000_000L;
    private static final long END = T0 + RequestLedger.REMEMBERED.toMillis();
    private static final String MADE = "made";
    private static final String REPEATED = "repeated";

    private final StoredToken stored = new StoredToken();
    private TokenState state = TokenState.blank(new SlotId(0), SALT);
    private KeyClock clock = at(T0);
    private long attempts;

    private static KeyClock at(long millis) {
        return new KeyClock(millis, true, 0);
    }

    private static Octets digest(String text) {
        return new FieldDigest().add(text).finish();
    }

    private ClientChange change(String caller, String id, String content, String kind, Position position) {
        return new ClientChange(
                digest(caller),
                digest(caller + id),
                new ClientChange.Signature(digest(content), digest(kind), attempts),
                id.startsWith("trace"),
                position);
    }

    private String send(String caller, String id, String content) {
        attempts++;
        return send(change(caller, id, content, "add", Position.FIRST));
    }

    private String send(ClientChange change) {
        Requester by = new Requester(new KeyUser("shop", false), List.of(), Optional.empty());
        Repetitions repetitions =
                new Repetitions(new KeyAccess(new TokenKeys(state, ObjectReader.NONE), by), change, clock);
        Result result = new Result.Objects(List.of(ObjectHandle.ofToken(7)));
        Outcome<Optional<RememberedRequest>> earlier = repetitions.earlier();
        if (!(earlier instanceof Outcome.Done<Optional<RememberedRequest>>(Optional<RememberedRequest> first))) {
            return earlier.reason(RepeatRefusal.class).orElseThrow().name();
        }
        if (first.isPresent()) {
            assertThat(new Result.Objects(first.get().objects())).isEqualTo(result);
            return REPEATED;
        }
        Decision<TokenEvent> decided =
                repetitions.remembered(new Decision.Accepted<>(List.of(), result), Optional.empty());
        for (TokenEvent event : ((Decision.Accepted<TokenEvent>) decided).events()) {
            TokenState next = TokenMachine.evolve(state, TokenEventCodec.decode(TokenEventCodec.encode(event)));
            state = stored.restarted(next);
        }
        return MADE;
    }

    private RequestLedger ledger() {
        return state.lifecycles().requests();
    }

    @Test
    void remembersARequestForTenMinutes() {
        assertThat(send("shop", "a", "x")).isEqualTo(MADE);

        clock = at(END);
        assertThat(send("shop", "b", "x")).isEqualTo(MADE);
        assertThat(send("shop", "a", "x")).isEqualTo(REPEATED);
        assertThat(send("shop", "a", "y")).isEqualTo(RepeatRefusal.IDEMPOTENCY_KEY_REUSED.name());

        clock = at(END + 1);
        assertThat(send("shop", "a", "x")).isEqualTo(MADE);
        assertThat(send("shop", "a", "x")).isEqualTo(REPEATED);
    }

    @Test
    void forgetsNothingByAClockThatIsNotAgreed() {
        assertThat(send("shop", "a", "x")).isEqualTo(MADE);

        clock = new KeyClock(2 * END, false, 0);

        assertThat(send("shop", "b", "x")).isEqualTo(MADE);
        assertThat(send("shop", "a", "x")).isEqualTo(REPEATED);
    }

    @Test
    void repeatsOnlyTheLatestChangeOfAReusableId() {
        assertThat(List.of(send("shop", "trace", "x"), send("shop", "trace", "y"), send("shop", "trace", "x")))
                .containsOnly(MADE);

        assertThat(send("shop", "trace", "x")).isEqualTo(REPEATED);
        assertThat(ledger().callers()).hasSize(1);
        assertThat(ledger().counts().values()).containsExactly(1);
    }

    @Test
    void onlyTheAttemptThatHasMadeTheFirstChangeMakesFurtherOnes() {
        assertThat(send("shop", "a", "x")).isEqualTo(MADE);
        assertThat(send(change("shop", "a", "x", "edit", Position.FURTHER))).isEqualTo(MADE);

        assertThat(send("shop", "a", "x")).isEqualTo(REPEATED);
        assertThat(List.of(
                        send(change("shop", "a", "x", "edit", Position.FURTHER)),
                        send(change("shop", "a", "x", "edit", Position.FIRST))))
                .containsOnly(RepeatRefusal.SEVERAL_CHANGES.name());
    }

    @Test
    void aCallerAtItsLimitIsRefusedAndPushesNothingOut() {
        assertThat(send("shop", "a", "x")).isEqualTo(MADE);
        RequestLedger it = ledger();
        Octets shop = it.counts().keySet().iterator().next();
        state = state.withLifecycles(state.lifecycles()
                .with(new RequestLedger(
                        it.requests(),
                        it.callers(),
                        it.counts().plus(shop, RequestLedger.MAX_PER_CALLER - 1),
                        it.oldestMillis())));

        assertThat(send("shop", "b", "x")).isEqualTo(MADE);
        assertThat(send("shop", "c", "x")).isEqualTo(RepeatRefusal.TOO_MANY_REMEMBERED.name());
        assertThat(send("shop", "a", "x")).isEqualTo(REPEATED);
        assertThat(send("bank", "a", "x")).isEqualTo(MADE);

        clock = at(END + 1);
        assertThat(send("shop", "c", "x")).isEqualTo(MADE);
    }

    @Test
    void newRequestsClearAwayThoseThatHaveExpired() {
        for (int i = 0; i < 40; i++) {
            clock = at(T0 - i % 3);
            assertThat(send("shop", "old" + i, "x")).isEqualTo(MADE);
        }

        clock = at(END + 1);
        for (int i = 0; i < 3; i++) {
            assertThat(send("bank", "new" + i, "x")).isEqualTo(MADE);
        }

        assertThat(ledger().counts().values()).containsExactly(3);
        assertThat(stored.records().records()).hasSize(2 * 3 + 1);
    }
}
