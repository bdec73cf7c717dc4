package io.craton.hsm.ops.node.restore;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.formats.record.AuditRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the keys of the restored tokens by what requests called them after the backup. Not thread-safe. */
final class RestoredKeys {
    private static final Logger LOG = LoggerFactory.getLogger(RestoredKeys.class);

    private record Name(int slot, String text) {}

    private final HsmService hsm;
    private final Map<Name, KeySelector> renamed = new HashMap<>();

    RestoredKeys(HsmService hsm) {
        this.hsm = hsm;
    }

    static boolean isRename(AuditRecord record) {
        return record.operation().equals("RenameKey") && record.details().has("key");
    }

    /** Takes the records of changes in their order. */
    void follow(AuditRecord record) {
        if (isRename(record)) {
            renamed.put(
                    new Name(record.slot(), record.details().path("new_name").asText()),
                    KeySelector.parse(record.details().path("key").asText()));
        }
    }

    /** Empty if the backup lacks the token or the key. */
    Optional<Key> find(int slot, KeySelector selector, long deadlineNanos) throws UnavailableException {
        if (!(selector instanceof KeySelector.Named name)) {
            return ask(slot, selector, deadlineNanos);
        }
        Optional<Key> found = ask(slot, renamed.getOrDefault(new Name(slot, name.name()), name), deadlineNanos);
        // A record does not say whether the protocol of the request ignores case.
        return found.isPresent()
                ? found
                : ask(slot, new KeySelector.Named(name.name(), name.kind(), true), deadlineNanos);
    }

    private Optional<Key> ask(int slot, KeySelector selector, long deadlineNanos) throws UnavailableException {
        Call call = Call.withoutSession(Principal.NODE, deadlineNanos);
        return switch (hsm.ask(call, new KeyRequest.Find(KeyScope.of(new SlotId(slot)), selector))) {
            case Outcome.Done<Key>(Key key) -> Optional.of(key);
            case Outcome.Refused<Key> it
            when it.isRefused(Fault.SLOT_ID_INVALID) || it.isRefused(KeyRefusal.NO_SUCH_KEY) -> Optional.empty();
            case Outcome.Refused<Key> it
            when it.isRefused(KeyRefusal.AMBIGUOUS) || it.isRefused(KeyRefusal.NO_LOGIN) -> {
                LOG.warn(
                        "cannot tell which key in slot {} an unanswered revocation was for, because the token is"
                                + " attended or several keys have the name; check the changes that restore has listed",
                        slot);
                yield Optional.empty();
            }
            case Outcome.Refused<Key> it -> throw new UnavailableException("slot " + slot + " returned " + it.fault());
        };
    }
}
