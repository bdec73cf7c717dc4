package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;

/** Why a token refuses a request of the KMS API that other interfaces would allow. The adapter has the texts. */
public enum AwsRefusal implements Reason.WithFault {
    UNKNOWN_TYPE,
    NO_SUCH_VERSION,
    NO_SUCH_MATERIAL,
    NO_SUCH_GRANT,
    NO_SUCH_ALIAS,
    NOT_AN_ALIAS,
    ALIAS_OF_OTHER_USAGE,
    PENDING_DELETION,
    NOT_PENDING_DELETION,
    PENDING_IMPORT,
    DISABLED,
    DISABLED_ELSEWHERE,
    NOT_SYMMETRIC,
    IMPORT_ONLY,
    EXTERNAL,
    NOT_EXTERNAL,
    OVERTAKEN,
    SCHEDULED;

    @Override
    public Fault fault() {
        return Fault.ACTION_PROHIBITED;
    }
}
