package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code ObjectGroupMember} that the server refers to. */
public enum ObjectGroupMember implements Enumerated {
    GROUP_MEMBER_FRESH,
    GROUP_MEMBER_DEFAULT
}
