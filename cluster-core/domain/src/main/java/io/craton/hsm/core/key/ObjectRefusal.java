package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;

/** Why a token refuses a change of a single object. */
public enum ObjectRefusal implements Reason.WithFault {
    /** The requester has prepared the change from an earlier state of the object. */
    OUTDATED,
    /** An object that the requester has not looked at may have the name. */
    NAME_IN_DOUBT,
    CHANGE_NOT_GRANTED;

    @Override
    public Fault fault() {
        return Fault.ACTION_PROHIBITED;
    }
}
