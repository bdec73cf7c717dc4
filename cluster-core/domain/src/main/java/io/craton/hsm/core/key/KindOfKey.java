package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.object.NameKind;
import java.util.Optional;

/** What a request means by a name. Anything else that has the name does not exist for it. */
public enum KindOfKey implements Precondition {
    /** A private, public or secret key, and not a certificate or an alias. */
    KEY,

    SECRET;

    public boolean includes(Key key) {
        return switch (this) {
            case KEY -> key.main().isKey();
            case SECRET -> key.main().kind() == NameKind.SECRET && key.current().stage() == Key.Stage.CURRENT;
        };
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return includes(key) ? Optional.empty() : Optional.of(KeyRefusal.NO_SUCH_KEY);
    }

    @Override
    public boolean needsAllVersions() {
        return false;
    }
}
