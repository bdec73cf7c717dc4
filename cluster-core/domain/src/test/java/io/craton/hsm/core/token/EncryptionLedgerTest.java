package io.craton.hsm.core.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.rules.KeyDriver;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.usage.KeyUser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

final class EncryptionLedgerTest {
    private static final Octets KEY = key(1);

    private static Octets key(int number) {
        return Octets.ofHex("%032x".formatted(number));
    }

    private static Decision<TokenEvent> reserve(TokenState state, Octets key, long limit) {
        return KeyMachine.decide(state, new TokenCommand.ReserveEncryptions(key, limit), ObjectReader.NONE);
    }

    private static TokenEvent.EncryptionsReserved reserved(Decision<TokenEvent> decision) {
        assertThat(decision).isInstanceOf(Decision.Accepted.class);
        return (TokenEvent.EncryptionsReserved)
                ((Decision.Accepted<TokenEvent>) decision).events().getFirst();
    }

    /** Reserves blocks for a key until it is exhausted. */
    private static TokenState exhausted(TokenState from, Octets key, long limit) {
        TokenState state = from;
        long next = 0;
        while (reserve(state, key, limit) instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _)) {
            TokenEvent.EncryptionsReserved block = (TokenEvent.EncryptionsReserved) events.getFirst();
            assertThat(block.first()).isEqualTo(next);
            assertThat(block.count()).isBetween(1L, TokenLimits.MAX_ENCRYPTION_BLOCK);
            next += block.count();
            state = TokenMachine.evolve(state, block);
        }
        assertThat(next).isEqualTo(limit);
        return state;
    }

    @Test
    void showsAKeyWithoutEncryptionsLeftAsDecryptOnly() {
        KeyDriver token = new KeyDriver();
        ObjectHandle usedUp = token.store(new KeyUser("shop", false), aesKey(KEY));
        ObjectHandle other = token.store(new KeyUser("shop", false), aesKey(key(2)));

        token.done(Decision.accepted(
                new TokenEvent.EncryptionsReserved(KEY, 0, TokenLimits.MAX_ENCRYPTIONS), Result.NOTHING));

        assertThat(token.availability(usedUp).inWords()).isEqualTo("decrypt-only (ivs-used-up)");
        assertThat(token.availability(other).inWords()).isEqualTo("enabled");
    }

    private static Attributes aesKey(Octets value) {
        return Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.ENCRYPT, true)
                .put(AttributeType.DECRYPT, true)
                .put(AttributeType.VALUE, value)
                .build();
    }

    @Test
    void allocatesExactlyTheBudgetAndNoMore() {
        TokenState state = exhausted(new TokenBuilder().state(), KEY, TokenLimits.MAX_ENCRYPTIONS);
        assertThat(reserve(state, KEY, TokenLimits.MAX_ENCRYPTIONS)).isEqualTo(Decision.refused(Fault.KEY_EXHAUSTED));
        assertThat(reserved(reserve(state, key(2), TokenLimits.MAX_ENCRYPTIONS)).first())
                .isZero();
    }

    @Test
    void remembersKeysWhenTheTokenIsInitializedAgain() {
        TokenState state = exhausted(new TokenBuilder().state(), KEY, 1_000);
        TokenState again = TokenMachine.evolve(
                state,
                new TokenEvent.TokenInitialized(
                        TokenBuilder.cause(TokenBuilder.APP, 1), "again", "0123456789abcdef", TokenBuilder.PIN));
        assertThat(reserve(again, KEY, 1_000)).isEqualTo(Decision.refused(Fault.KEY_EXHAUSTED));
    }

    @Test
    void givesSmallBlocksToNewKeysAndLargeOnesToBusyOnes() {
        TokenState state = new TokenBuilder().state();
        assertThat(reserved(reserve(state, KEY, TokenLimits.MAX_ENCRYPTIONS)).count())
                .isEqualTo(TokenLimits.MIN_ENCRYPTION_BLOCK);
        for (int i = 0; i < 20; i++) {
            state = TokenMachine.evolve(state, reserved(reserve(state, KEY, TokenLimits.MAX_ENCRYPTIONS)));
        }
        assertThat(reserved(reserve(state, KEY, TokenLimits.MAX_ENCRYPTIONS)).count())
                .isEqualTo(TokenLimits.MAX_ENCRYPTION_BLOCK);
    }

    private static TokenState withSharedBlock(TokenState state, long limit) {
        return TokenMachine.evolve(state, reserved(reserve(state, EncryptionLedger.ANY_KEY, limit)));
    }

    @Test
    void chargesSharedBlocksToEveryKeyUpToASixteenthOfTheLimit() {
        long limit = 16_000;
        TokenState state = new TokenBuilder().state();
        for (int i = 0; i < 4; i++) {
            state = withSharedBlock(state, limit);
        }

        assertThat(reserve(state, EncryptionLedger.ANY_KEY, limit)).isEqualTo(Decision.refused(Fault.KEY_EXHAUSTED));
        while (!state.encryptions().isExhausted(KEY, limit)) {
            state = TokenMachine.evolve(state, reserved(reserve(state, KEY, limit)));
        }
        assertThat(state.encryptions().usedBy(KEY)).isEqualTo(15_000);
        assertThat(reserve(state, KEY, limit)).isEqualTo(Decision.refused(Fault.KEY_EXHAUSTED));
    }

    @Test
    void excludesKeysThatASharedBlockWouldTakeOverTheLimit() {
        EncryptionLedger ledger = EncryptionLedger.EMPTY
                .with(KEY, 9_900, 10)
                .with(key(2), 9_000, 10)
                .with(EncryptionLedger.ANY_KEY, 256, 10);

        assertThat(ledger.exhaustedKeys(10_000)).contains(List.of(KEY));
    }

    @Test
    void hasNoSharedBlockIfExhaustedKeysAreUnknownOrTooMany() {
        assertThat(EncryptionLedger.of(EncryptionLedger.EMPTY.used(), 10_000).exhaustedKeys(10_000))
                .isEmpty();

        EncryptionLedger ledger = EncryptionLedger.EMPTY;
        for (int i = 1; i <= TokenLimits.MAX_EXHAUSTED_KEYS; i++) {
            ledger = ledger.with(key(i), 10_000, TokenLimits.MAX_COUNTED_KEYS);
        }
        assertThat(ledger.exhaustedKeys(10_000)).isPresent();
        assertThat(ledger.with(key(-1), 10_000, TokenLimits.MAX_COUNTED_KEYS).exhaustedKeys(10_000))
                .isEmpty();
    }

    @Test
    void neverUndercountsKeyUsesWithManyKeys() {
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(7);
        EncryptionLedger ledger = EncryptionLedger.EMPTY;
        Map<Octets, Long> used = new HashMap<>();
        for (int i = 0; i < 20_000; i++) {
            Octets key = key(random.nextInt(4) == 0 ? random.nextInt(10) : random.nextInt(5_000));
            long first = ledger.usedBy(key);
            assertThat(first).isGreaterThanOrEqualTo(used.getOrDefault(key, 0L));
            ledger = ledger.with(key, first + 1 + random.nextInt(300), 100);
            used.put(key, ledger.usedBy(key));
            assertThat(ledger.used()).hasSizeLessThanOrEqualTo(100);
        }
        assertThat(ledger.used()).isNotEmpty();
    }
}
