package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code ObjectGroupMember} that this server uses. */
public enum ObjectGroupMember implements Enumerated {
    GROUP_MEMBER_FRESH,
    GROUP_MEMBER_DEFAULT
}
