package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code MaskGenerator} that the server refers to. */
public enum MaskGenerator implements Enumerated {
    MGF1
}
