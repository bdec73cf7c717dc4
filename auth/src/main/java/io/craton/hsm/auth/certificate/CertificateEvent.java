package io.craton.hsm.auth.certificate;

/** A change of the {@link CertificateRegistry}. */
public sealed interface CertificateEvent {
    record Enrolled(EnrolledCertificate certificate) implements CertificateEvent {}

    record Revoked(CertificateRevocation revocation) implements CertificateEvent {}

    /** Changes nothing. It is written to encrypt the registry with a new cluster key, and as a fence. */
    record Renewed() implements CertificateEvent {}
}
