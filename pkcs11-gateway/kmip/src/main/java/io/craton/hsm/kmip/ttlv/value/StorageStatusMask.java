package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.MaskBit;

/** The bits of KMIP's mask {@code StorageStatusMask} that this server uses. */
public enum StorageStatusMask implements MaskBit {
    ONLINE_STORAGE,
    ARCHIVAL_STORAGE,
    DESTROYED_STORAGE
}
