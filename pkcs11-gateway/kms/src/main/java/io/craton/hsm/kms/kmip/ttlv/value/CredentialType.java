package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code CredentialType} that the server refers to. */
public enum CredentialType implements Enumerated {
    USERNAME_AND_PASSWORD,
    DEVICE,
    ATTESTATION,
    ONE_TIME_PASSWORD,
    HASHED_PASSWORD,
    TICKET
}
