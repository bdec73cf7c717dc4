package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.EncryptionAllowance;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.limit.SharedBlock;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.crypto.custody.KeyCustodian;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Enforces the limit on AES-GCM encryptions per key (SP 800-38D, section 8.3) across all nodes. The token hands out
 * encryptions in blocks. Every attempt counts, regardless of who chose the IV. The rest of a block is lost when the
 * node stops. Session keys start on a {@link SharedBlock}, so that short-lived keys need no reservation. Thread-safe.
 */
public final class EncryptionBudget {
    /** Maximum number of keys whose blocks are kept. The least recently loaded key is evicted first. */
    static final int MAX_KEYS = 65_536;

    /**
     * At least as long as any call waits. Several calls may wait for one block, so the first call's deadline must not
     * apply.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private record CountedKey(SlotId slot, Octets fingerprint) {}

    /** An LRU map. */
    private static final class Allowances extends LinkedHashMap<CountedKey, EncryptionAllowance> {
        private static final long serialVersionUID = 1L;

        Allowances() {
            super(16, 0.75f, true);
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<CountedKey, EncryptionAllowance> eldest) {
            return size() > MAX_KEYS;
        }
    }

    private final TokenClient tokens;
    private final Allowances allowances = new Allowances();
    private final Map<SlotId, SharedAllowance> shared = new ConcurrentHashMap<>();

    public EncryptionBudget(TokenClient tokens) {
        this.tokens = tokens;
    }

    /** Present for an AES-GCM or ChaCha20 encryption. Refused later: KEY_EXHAUSTED, once the key has reached its limit. */
    Optional<UseReservation> due(
            Call call, SlotId slot, KeyCustodian custodian, EdgeObject key, Operation operation, Mechanism mechanism) {
        if (!EncryptionLedger.isCounted(operation, mechanism)
                || key.attributes().keyType().filter(mechanism::accepts).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Encryption(call, new CountedKey(slot, key.fingerprint(custodian)), custodian, key));
    }

    /** It waits only after an attempt has failed, because a session key usually needs no block of its own. */
    private final class Encryption implements UseReservation {
        private final Call call;
        private final CountedKey counted;
        private final KeyCustodian custodian;
        private final EdgeObject key;
        private boolean isMissed;
        private boolean isTaken;

        Encryption(Call call, CountedKey counted, KeyCustodian custodian, EdgeObject key) {
            this.call = call;
            this.counted = counted;
            this.custodian = custodian;
            this.key = key;
        }

        @Override
        public Outcome<Outcome.Unit> await() {
            return isMissed ? awaitBlock(call, own()) : Outcome.OK;
        }

        @Override
        public boolean take() {
            isTaken = isTaken || (mayShare(key) && takeShared(counted)) || own().take();
            isMissed = !isTaken;
            return isTaken;
        }

        private EncryptionAllowance own() {
            return key.allowance(custodian, _ -> allowance(counted));
        }
    }

    private static boolean mayShare(EdgeObject key) {
        return !key.hasAllowance() && !key.attributes().flag(AttributeType.TOKEN);
    }

    /** Returns false if the key's own allowance decides. */
    private boolean takeShared(CountedKey key) {
        EncryptionAllowance own;
        synchronized (allowances) {
            own = allowances.get(key);
        }
        if (own != null && own.isAnswered()) {
            return false;
        }
        SharedBlock.Grant grant =
                shared.computeIfAbsent(key.slot(), this::sharedAllowance).take(key.fingerprint());
        if (grant == SharedBlock.Grant.RUNNING_LOW && own == null) {
            var _ = allowance(key).more();
        }
        return grant != SharedBlock.Grant.DENIED;
    }

    private SharedAllowance sharedAllowance(SlotId slot) {
        return new SharedAllowance(() -> reserve(new CountedKey(slot, EncryptionLedger.ANY_KEY)));
    }

    private EncryptionAllowance allowance(CountedKey key) {
        synchronized (allowances) {
            return allowances.computeIfAbsent(key, _ -> new EncryptionAllowance(() -> reserve(key)));
        }
    }

    private CompletionStage<Outcome<TokenReply.Reservation>> reserve(CountedKey key) {
        return tokens.askLater(
                key.slot(),
                System.nanoTime() + TIMEOUT.toNanos(),
                replyTo -> new TokenMessage.ReserveEncryptions(key.fingerprint(), replyTo));
    }

    private Outcome<Outcome.Unit> awaitBlock(Call call, EncryptionAllowance allowance) {
        if (allowance.hasAny()) {
            return Outcome.OK;
        }
        if (allowance.isExhausted()) {
            return Outcome.refused(Fault.KEY_EXHAUSTED);
        }
        return tokens.answer(allowance.more(), call.deadlineNanos()).map(_ -> Outcome.Unit.UNIT);
    }
}
