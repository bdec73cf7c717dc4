package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code MaskGenerator} that the server refers to. */
public enum MaskGenerator implements Enumerated {
    MGF1
}
