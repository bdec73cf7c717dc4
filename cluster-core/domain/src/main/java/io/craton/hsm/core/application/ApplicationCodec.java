package io.craton.hsm.core.application;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The persisted form of the {@link ApplicationRegistry} and its events, as {@link SmallRecord}s. Lists start with a
 * two-byte count. Credentials and grants are stored as their text; a generated one also has its verifier and expiry.
 * Equal values encode to equal bytes. Invalid input throws {@link CorruptRecordException}. Stateless.
 */
public final class ApplicationCodec {
    private static final int VERSION = 1;
    private static final String WHAT = "applications";
    private static final int MAX_COUNT = 0xFFFF;

    private static final int STORED = 2;
    private static final int DELETED = 3;
    private static final int RENEWED = 4;
    private static final int ISSUERS_STORED = 5;
    private static final int SIGN_INS_STORED = 6;

    private static final List<SignInEnds.Kind> SIGN_IN_KINDS =
            List.of(SignInEnds.Kind.RENEWED, SignInEnds.Kind.REVOKED, SignInEnds.Kind.REVOKED_WITH_OLDER);

    private interface ElementWriter<T> {
        void write(DataOutputStream out, T element) throws IOException;
    }

    private ApplicationCodec() {}

    public static byte[] encode(ApplicationRegistry registry) {
        return SmallRecord.write(VERSION, out -> {
            out.writeLong(registry.revision());
            writeList(out, registry.applications(), ApplicationCodec::write);
            writeList(out, registry.issuers(), ApplicationCodec::write);
            writeList(out, List.copyOf(registry.signIns().byApplication().entrySet()), (to, it) -> {
                to.writeLong(it.getKey());
                writeList(to, it.getValue(), ApplicationCodec::write);
            });
        });
    }

    public static ApplicationRegistry decode(byte[] bytes) {
        return read(
                bytes,
                in -> new ApplicationRegistry(
                        in.readLong(),
                        readList(in, ApplicationCodec::application),
                        readList(in, ApplicationCodec::issuer),
                        signIns(in)));
    }

    public static byte[] encodeEvent(ApplicationEvent event) {
        return SmallRecord.write(VERSION, out -> {
            switch (event) {
                case ApplicationEvent.Stored(RegisteredApplication application) -> {
                    out.writeByte(STORED);
                    write(out, application);
                }
                case ApplicationEvent.Deleted(String name) -> {
                    out.writeByte(DELETED);
                    out.writeUTF(name);
                }
                case ApplicationEvent.IssuersStored(List<JwtIssuer> issuers) -> {
                    out.writeByte(ISSUERS_STORED);
                    writeList(out, issuers, ApplicationCodec::write);
                }
                case ApplicationEvent.SignInsStored(
                        long application,
                        List<SignInEnds.Entry> entries,
                        long atMillis) -> {
                    out.writeByte(SIGN_INS_STORED);
                    out.writeLong(application);
                    writeList(out, entries, ApplicationCodec::write);
                    out.writeLong(atMillis);
                }
                case ApplicationEvent.Renewed _ -> out.writeByte(RENEWED);
            }
        });
    }

    public static ApplicationEvent decodeEvent(byte[] bytes) {
        return read(bytes, in -> switch (in.readUnsignedByte()) {
            case STORED -> new ApplicationEvent.Stored(application(in));
            case DELETED -> new ApplicationEvent.Deleted(in.readUTF());
            case ISSUERS_STORED -> new ApplicationEvent.IssuersStored(readList(in, ApplicationCodec::issuer));
            case SIGN_INS_STORED ->
                new ApplicationEvent.SignInsStored(
                        in.readLong(), readList(in, ApplicationCodec::signIn), in.readLong());
            case RENEWED -> new ApplicationEvent.Renewed();
            default -> throw new CorruptRecordException(WHAT + ": unknown event type");
        });
    }

    private static void write(DataOutputStream out, RegisteredApplication application) throws IOException {
        out.writeUTF(application.name());
        out.writeLong(application.generation());
        out.writeUTF(application.description());
        writeList(out, ApplicationInterface.texts(application.interfaces()), DataOutputStream::writeUTF);
        writeList(out, application.credentials(), ApplicationCodec::write);
        writeList(out, application.blocked(), ApplicationCodec::write);
        writeList(out, application.policy().grants(), (to, grant) -> to.writeUTF(grant.text()));
        out.writeInt(application.policy().rates().signaturesPerSecond());
        out.writeInt(application.policy().rates().operationsPerSecond());
        out.writeInt(application.limits().connections());
        out.writeInt(application.limits().sessions());
        out.writeInt(application.limits().requestMegabytes());
        out.writeBoolean(application.revoked());
        out.writeUTF(application.changed().name());
        out.writeLong(application.changed().atMillis());
        out.writeInt(application.unblockings());
        out.writeUTF(application.profile().text());
        out.writeBoolean(application.renewals().allowed());
        writeList(out, List.copyOf(application.renewals().certificates().entrySet()), (to, it) -> {
            to.writeUTF(it.getKey());
            to.writeLong(it.getValue());
        });
    }

    private static RegisteredApplication application(DataInputStream in) throws IOException {
        return new RegisteredApplication(
                in.readUTF(),
                in.readLong(),
                in.readUTF(),
                ApplicationInterface.parseAll(readList(in, from -> from.readUTF())),
                readList(in, ApplicationCodec::credential),
                readList(in, ApplicationCodec::credential),
                new AccessPolicy(
                        readList(in, from -> Grant.parse(from.readUTF())), new Rates(in.readInt(), in.readInt())),
                new ResourceLimits(in.readInt(), in.readInt(), in.readInt()),
                in.readBoolean(),
                new Author(in.readUTF(), in.readLong()),
                in.readInt(),
                ClientProfile.parse(in.readUTF()),
                renewals(in));
    }

    private static Renewals renewals(DataInputStream in) throws IOException {
        boolean allowed = in.readBoolean();
        Map<String, Long> certificates = new TreeMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            certificates.put(in.readUTF(), in.readLong());
        }
        return new Renewals(allowed, certificates);
    }

    private static void write(DataOutputStream out, Credential credential) throws IOException {
        out.writeUTF(credential.text());
        if (credential instanceof Credential.Generated it) {
            out.writeUTF(it.verifier().toHex());
            out.writeLong(it.expiresMillis());
            out.writeLong(it.lifetimeMillis());
            Credential.Generated.Replaced replaced = it.replaced();
            out.writeBoolean(replaced != null);
            if (replaced != null) {
                out.writeUTF(replaced.verifier().toHex());
                out.writeLong(replaced.expiresMillis());
                out.writeUTF(replaced.salt().toHex());
            }
        }
    }

    private static Credential credential(DataInputStream in) throws IOException {
        Credential credential = Credential.decode(in.readUTF());
        return credential instanceof Credential.Generated it
                ? new Credential.Generated(
                        it.kind(),
                        it.id(),
                        Octets.ofHex(in.readUTF()),
                        in.readLong(),
                        in.readLong(),
                        in.readBoolean()
                                ? new Credential.Generated.Replaced(
                                        Octets.ofHex(in.readUTF()), in.readLong(), Octets.ofHex(in.readUTF()))
                                : null)
                : credential;
    }

    private static void write(DataOutputStream out, JwtIssuer it) throws IOException {
        for (String field : List.of(it.name(), it.issuer(), it.audience(), it.jwksUrl(), it.jwks(), it.authorities())) {
            out.writeUTF(field);
        }
        out.writeLong(it.generation());
    }

    private static JwtIssuer issuer(DataInputStream in) throws IOException {
        return new JwtIssuer(
                in.readUTF(), in.readUTF(), in.readUTF(), in.readUTF(), in.readUTF(), in.readUTF(), in.readLong());
    }

    private static SignInEnds signIns(DataInputStream in) throws IOException {
        Map<Long, List<SignInEnds.Entry>> entries = new TreeMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            entries.put(in.readLong(), readList(in, ApplicationCodec::signIn));
        }
        return new SignInEnds(entries);
    }

    private static void write(DataOutputStream out, SignInEnds.Entry entry) throws IOException {
        out.writeLong(entry.token());
        out.writeByte(SIGN_IN_KINDS.indexOf(entry.kind()));
        out.writeLong(entry.untilMillis());
    }

    private static SignInEnds.Entry signIn(DataInputStream in) throws IOException {
        long token = in.readLong();
        int kind = in.readUnsignedByte();
        if (kind >= SIGN_IN_KINDS.size()) {
            throw new CorruptRecordException(WHAT + ": unknown kind of entry");
        }
        return new SignInEnds.Entry(token, SIGN_IN_KINDS.get(kind), in.readLong());
    }

    private static <T> void writeList(DataOutputStream out, List<T> list, ElementWriter<T> writer) throws IOException {
        if (list.size() > MAX_COUNT) {
            throw new IllegalArgumentException("a list has more than " + MAX_COUNT + " elements");
        }
        out.writeShort(list.size());
        for (T element : list) {
            writer.write(out, element);
        }
    }

    private static <T> List<T> readList(DataInputStream in, SmallRecord.Reading<T> element) throws IOException {
        List<T> list = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            list.add(element.from(in));
        }
        return list;
    }

    private static <T> T read(byte[] bytes, SmallRecord.Reading<T> fields) {
        try {
            return SmallRecord.read(WHAT, VERSION, bytes, fields);
        } catch (IllegalArgumentException e) {
            throw new CorruptRecordException(WHAT + ": invalid value", e);
        }
    }
}
