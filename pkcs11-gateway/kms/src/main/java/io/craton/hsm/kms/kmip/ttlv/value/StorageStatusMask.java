package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.MaskBit;

/** The bits of {@code StorageStatusMask} that the server refers to. */
public enum StorageStatusMask implements MaskBit {
    ONLINE_STORAGE,
    ARCHIVAL_STORAGE,
    DESTROYED_STORAGE
}
