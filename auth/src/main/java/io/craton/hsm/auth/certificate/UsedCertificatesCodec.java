package io.craton.hsm.auth.certificate;

import io.craton.hsm.auth.certificate.UsedCertificates.Used;
import io.craton.hsm.auth.certificate.proto.UsedCertificateProto;
import io.craton.hsm.auth.certificate.proto.UsedCertificatesProto;
import io.craton.hsm.core.codec.Check;

/**
 * The persisted form of {@link UsedCertificates} ({@code used_certificates.proto}). Invalid input throws {@link
 * io.craton.hsm.core.codec.CorruptRecordException}. Stateless.
 */
public final class UsedCertificatesCodec {
    private static final int VERSION = 1;
    private static final String WHAT = "used certificates";

    private UsedCertificatesCodec() {}

    public static byte[] encode(UsedCertificates state) {
        UsedCertificatesProto.Builder proto =
                UsedCertificatesProto.newBuilder().setVersion(VERSION).setUpdatedMillis(state.updatedMillis());
        for (Used it : state.certificates()) {
            proto.addCertificates(UsedCertificateProto.newBuilder()
                    .setOfApplication(it.ofApplication())
                    .setName(it.name())
                    .setSerial(it.serial())
                    .setFingerprint(it.fingerprint())
                    .setNotBeforeMillis(it.notBeforeMillis())
                    .setNotAfterMillis(it.notAfterMillis())
                    .addAllGroups(it.groups()));
        }
        return proto.build().toByteArray();
    }

    public static UsedCertificates decode(byte[] bytes) {
        UsedCertificatesProto proto =
                Check.parse(UsedCertificatesProto.parser(), bytes, CertificateCodec.MAX_BYTES, WHAT);
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        Check.that(proto.getCertificatesCount() <= UsedCertificates.MAX_CERTIFICATES, WHAT + ": too many");
        return new UsedCertificates(
                proto.getCertificatesList().stream()
                        .map(UsedCertificatesCodec::used)
                        .toList(),
                proto.getUpdatedMillis());
    }

    private static Used used(UsedCertificateProto proto) {
        Check.known(proto);
        Used used = new Used(
                proto.getOfApplication(),
                proto.getName(),
                proto.getSerial(),
                proto.getFingerprint(),
                proto.getNotBeforeMillis(),
                proto.getNotAfterMillis(),
                proto.getGroupsList());
        Check.that(used.isBounded(), WHAT + ": invalid name or number");
        return used;
    }
}
