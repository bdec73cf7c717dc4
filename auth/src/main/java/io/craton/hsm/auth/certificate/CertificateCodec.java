package io.craton.hsm.auth.certificate;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The persisted format of the {@link CertificateRegistry} and its events, as a {@link SmallRecord}. Decoding validates
 * everything and throws {@link CorruptRecordException}. Stateless.
 */
public final class CertificateCodec {
    public static final int MAX_BYTES = 900 * 1024;

    private static final int VERSION = 1;
    private static final String WHAT = "operator certificates";
    private static final int FINGERPRINT_BYTES = 32;

    private static final int ENROLLED = 1;
    private static final int REVOKED = 2;
    private static final int RENEWED = 3;

    private CertificateCodec() {}

    public static byte[] encode(CertificateRegistry registry) {
        return SmallRecord.write(VERSION, out -> {
            out.writeLong(registry.revision());
            out.writeShort(registry.enrolled().size());
            for (EnrolledCertificate certificate : registry.enrolled()) {
                write(out, certificate);
            }
            out.writeShort(registry.revocations().size());
            for (CertificateRevocation revocation : registry.revocations()) {
                write(out, revocation);
            }
        });
    }

    public static CertificateRegistry decode(byte[] bytes) {
        return read(
                bytes,
                in -> new CertificateRegistry(
                        number(in),
                        list(in, CertificateRegistry.MAX_ENROLLED, CertificateCodec::enrolled),
                        list(in, CertificateRegistry.MAX_REVOCATIONS, CertificateCodec::revocation)));
    }

    public static byte[] encodeEvent(CertificateEvent event) {
        return SmallRecord.write(VERSION, out -> {
            switch (event) {
                case CertificateEvent.Enrolled(EnrolledCertificate certificate) -> {
                    out.writeByte(ENROLLED);
                    write(out, certificate);
                }
                case CertificateEvent.Revoked(CertificateRevocation revocation) -> {
                    out.writeByte(REVOKED);
                    write(out, revocation);
                }
                case CertificateEvent.Renewed() -> out.writeByte(RENEWED);
            }
        });
    }

    public static CertificateEvent decodeEvent(byte[] bytes) {
        return read(bytes, in -> switch (in.readUnsignedByte()) {
            case ENROLLED -> new CertificateEvent.Enrolled(enrolled(in));
            case REVOKED -> new CertificateEvent.Revoked(revocation(in));
            case RENEWED -> new CertificateEvent.Renewed();
            default -> throw new CorruptRecordException(WHAT + ": unknown event type");
        });
    }

    private static void write(DataOutputStream out, EnrolledCertificate certificate) throws IOException {
        out.write(certificate.fingerprint().toByteArray());
        out.writeUTF(certificate.name());
        out.writeUTF(certificate.serial());
        out.writeShort(certificate.groups().size());
        for (String group : certificate.groups()) {
            out.writeUTF(group);
        }
        out.writeLong(certificate.notAfterMillis());
        write(out, certificate.createdBy());
        out.writeLong(certificate.createdMillis());
        out.writeBoolean(certificate.revoked());
        out.writeBoolean(certificate.origin().isPresent());
        if (certificate.origin().isPresent()) {
            out.writeUTF(certificate.origin().get().issuer());
            out.writeUTF(certificate.origin().get().serial());
        }
    }

    private static EnrolledCertificate enrolled(DataInputStream in) throws IOException {
        byte[] fingerprint = new byte[FINGERPRINT_BYTES];
        in.readFully(fingerprint);
        return new EnrolledCertificate(
                Octets.wrap(fingerprint),
                name(in),
                serial(in, false),
                list(in, EnrolledCertificate.MAX_SUBJECT_BYTES, groups -> groups.readUTF()),
                number(in),
                operator(in),
                number(in),
                in.readBoolean(),
                in.readBoolean()
                        ? Optional.of(new EnrolledCertificate.Origin(in.readUTF(), serial(in, false)))
                        : Optional.empty());
    }

    private static void write(DataOutputStream out, CertificateRevocation revocation) throws IOException {
        out.writeUTF(revocation.name());
        out.writeUTF(revocation.serial());
        write(out, revocation.by());
        out.writeLong(revocation.atMillis());
    }

    private static CertificateRevocation revocation(DataInputStream in) throws IOException {
        return new CertificateRevocation(name(in), serial(in, true), operator(in), number(in));
    }

    private static void write(DataOutputStream out, OperatorId operator) throws IOException {
        out.writeUTF(operator.provider());
        out.writeUTF(operator.name());
    }

    private static OperatorId operator(DataInputStream in) throws IOException {
        return OperatorId.of(in.readUTF(), in.readUTF())
                .orElseThrow(() -> new CorruptRecordException(WHAT + ": invalid operator"));
    }

    private static String name(DataInputStream in) throws IOException {
        String name = in.readUTF();
        Check.that(OperatorId.isName(name), WHAT + ": invalid name");
        return name;
    }

    private static String serial(DataInputStream in, boolean mayBeEmpty) throws IOException {
        String serial = in.readUTF();
        Check.that(
                CertificateRevocation.isSerial(serial) || (mayBeEmpty && serial.isEmpty()),
                WHAT + ": invalid serial number");
        return serial;
    }

    private static long number(DataInputStream in) throws IOException {
        return Check.within(0, Long.MAX_VALUE / 4, in.readLong(), WHAT + ": revision or time");
    }

    private static <T> List<T> list(DataInputStream in, int max, SmallRecord.Reading<T> element) throws IOException {
        long count = Check.within(0, max, in.readUnsignedShort(), WHAT + ": length of a list");
        List<T> list = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            list.add(element.from(in));
        }
        return list;
    }

    private static <T> T read(byte[] bytes, SmallRecord.Reading<T> fields) {
        Check.that(bytes.length <= MAX_BYTES, WHAT + ": too long");
        return SmallRecord.read(WHAT, VERSION, bytes, fields);
    }
}
