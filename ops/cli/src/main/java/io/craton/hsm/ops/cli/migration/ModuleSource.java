package io.craton.hsm.ops.cli.migration;

import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Module;
import io.craton.hsm.cryptoki.Pkcs11Session;
import io.craton.hsm.cryptoki.Pkcs11Template;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A token of any PKCS#11 module, in a read-only session. It gets only the keys that the token lets out. */
public final class ModuleSource implements Source {
    private final Pkcs11Module module;
    private final Pkcs11Module.Token token;
    private final Pkcs11Session session;
    private @Nullable TransportKey transportKey;

    private ModuleSource(Pkcs11Module module, Pkcs11Module.Token token) throws Pkcs11Exception {
        this.module = module;
        this.token = token;
        this.session = module.open(token, false);
    }

    public static Source open(Path library, @Nullable String label) throws SourceException {
        try {
            Pkcs11Module module = Pkcs11Module.load(library);
            try {
                return new ModuleSource(module, Source.select(module.tokens(), Pkcs11Module.Token::label, label));
            } catch (Pkcs11Exception | SourceException e) {
                module.close();
                throw e;
            }
        } catch (Pkcs11Exception e) {
            throw failed(e);
        }
    }

    private static SourceException failed(Pkcs11Exception failure) {
        return failure.is(Cryptoki.CKR_PIN_INCORRECT)
                ? SourceException.wrongPin()
                : new SourceException(String.valueOf(failure.getMessage()));
    }

    @Override
    public String description() {
        return token.model() + " token " + token.label() + " (serial number " + token.serialNumber() + ")";
    }

    @Override
    public void login(byte[] pin) throws SourceException {
        try {
            session.login(pin);
        } catch (Pkcs11Exception e) {
            throw failed(e);
        }
    }

    @Override
    public List<SourceObject> objects() throws SourceException {
        try {
            return session.find(new Pkcs11Template().flag(Cryptoki.CKA_TOKEN, true)).stream()
                    .<SourceObject>map(TokenObject::new)
                    .toList();
        } catch (Pkcs11Exception e) {
            throw failed(e);
        }
    }

    private final class TokenObject implements SourceObject {
        private final long handle;

        TokenObject(long handle) {
            this.handle = handle;
        }

        @Override
        public String reference() {
            return "handle " + Long.toUnsignedString(handle);
        }

        @Override
        public Optional<Value> value(AttributeType type) throws SourceException {
            Optional<Long> number = Pkcs11Names.number(type);
            try {
                if (number.isEmpty()) {
                    return Optional.empty();
                }
                if (type.kind() != AttributeType.Kind.TEMPLATE) {
                    return session.attribute(handle, number.get()).map(bytes -> decoded(type.kind(), bytes));
                }
                Map<Long, Value> nested = new HashMap<>();
                session.template(handle, number.get())
                        .forEach((inner, bytes) -> nested.put(
                                inner,
                                decoded(
                                        Pkcs11Names.attribute(inner)
                                                .map(AttributeType::kind)
                                                .orElse(AttributeType.Kind.BYTES),
                                        bytes)));
                return Optional.of(new Nested(nested));
            } catch (Pkcs11Exception e) {
                throw new SourceException("CKA_" + type + " cannot be read: " + e.getMessage());
            }
        }

        /** A value of the wrong length stays a byte string, which its reader refuses. */
        private static Value decoded(AttributeType.Kind kind, byte[] bytes) {
            LongBuffer words =
                    ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).asLongBuffer();
            return switch (kind) {
                case FLAG -> bytes.length == 1 ? new Flag(bytes[0] != 0) : new Bytes(bytes);
                case NUMBER, CLASS, KEY_TYPE, MECHANISM ->
                    bytes.length == Long.BYTES ? new Word(words.get()) : new Bytes(bytes);
                case MECHANISMS ->
                    new Words(IntStream.range(0, words.limit())
                            .mapToObj(words::get)
                            .toList());
                case BYTES, TEMPLATE -> new Bytes(bytes);
            };
        }

        @Override
        public byte[] extract() throws SourceException {
            if (!value(AttributeType.EXTRACTABLE).equals(Optional.of(new Flag(true)))) {
                throw new SourceException("it is not extractable");
            }
            if (value(AttributeType.WRAP_WITH_TRUSTED).equals(Optional.of(new Flag(true)))) {
                throw new SourceException("only a trusted key may wrap it (CKA_WRAP_WITH_TRUSTED)");
            }
            if (transportKey == null) {
                transportKey = TransportKey.in(session);
            }
            return transportKey.extract(handle);
        }
    }

    /** Closing the session destroys the transport key in the token. */
    @Override
    public void close() {
        if (transportKey != null) {
            transportKey.close();
        }
        session.close();
        module.close();
    }
}
