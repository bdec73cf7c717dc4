package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.MaskBit;

/** The bits of {@code ProtectionStorageMask} that the server refers to. */
public enum ProtectionStorageMask implements MaskBit {
    SOFTWARE,
    HARDWARE,
    ON_PROCESSOR,
    ON_SYSTEM,
    OFF_SYSTEM,
    HYPERVISOR,
    OPERATING_SYSTEM,
    CONTAINER,
    ON_PREMISES,
    OFF_PREMISES,
    SELF_MANAGED,
    OUTSOURCED,
    VALIDATED,
    SAME_JURISDICTION
}
