package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.MaskBit;

/** The bits of {@code StorageStatusMask} that the server refers to. */
public enum StorageStatusMask implements MaskBit {
    ONLINE_STORAGE,
    ARCHIVAL_STORAGE,
    DESTROYED_STORAGE
}
