package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.ObjectRefusal;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;

/** Decides which {@link KeySettings} apply to a requester, and who may change them. Pure. */
record SettingDecisions(KeyAccess access) {
    /** A requester whose grants hide a setting gets no defaults for secrets, and creates no key by an encryption. */
    KeySettings applying() {
        KeySettings shown = sees(KeySettings.Name.SECRET_DEFAULTS) ? stored() : stored().with(KeyConstraints.NONE);
        return sees(KeySettings.Name.UPSERT) ? shown : shown.after(new KeySettings.OfUpsert(true));
    }

    Decision<TokenEvent> change(KeySettings.Change change) {
        if (!access.by().canBeUser()) {
            return Decision.refused(Fault.USER_NOT_LOGGED_IN);
        }
        KeySettings.Name name = change.name();
        if (!name.rights().stream().allMatch(right -> access.policy().permits(right, slot(), name.attributes()))) {
            return Decision.refused(ObjectRefusal.CHANGE_NOT_GRANTED);
        }
        KeySettings changed = stored().after(change);
        return changed.equals(stored())
                ? Decision.unchanged()
                : Decision.accepted(new TokenEvent.SettingsChanged(changed), Result.NOTHING);
    }

    private boolean sees(KeySettings.Name name) {
        return access.policy().selects(slot(), name.attributes());
    }

    private KeySettings stored() {
        return access.keys().state().lifecycles().settings();
    }

    private SlotId slot() {
        return access.keys().state().slot();
    }
}
