package io.craton.hsm.cryptoki;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.craton.hsm.cryptoki.FunctionList.Function;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * A session with a token of a {@link Pkcs11Module}. Use it from one thread at a time. It wipes its native copies of all
 * arguments and results; the caller wipes the arrays that it passes and receives.
 */
public final class Pkcs11Session implements AutoCloseable {
    /** Limits what a faulty module can make this process allocate. */
    private static final int MAX_VALUE_BYTES = 1 << 20;

    private static final int MAX_OBJECTS = 1_000_000;
    private static final int OBJECTS_PER_CALL = 256;

    /** Room for padding and tags, or for the output of RSA-16384. */
    private static final int MAX_GROWTH_BYTES = 2048;

    private static final int MAX_WRAPPED_BYTES = 32 * 1024;
    private static final int ATTRIBUTE_BYTES = 3 * Long.BYTES;
    private static final int MAX_NESTED_ATTRIBUTES = 64;
    private static final int MAX_NESTED_VALUE_BYTES = 16 * 1024;
    private static final long USER = 1;
    private static final long UNAVAILABLE_INFORMATION = -1;
    private static final long CKR_SIGNATURE_INVALID = Pkcs11Names.returnValue("SIGNATURE_INVALID");
    private static final long CKR_SIGNATURE_LEN_RANGE = Pkcs11Names.returnValue("SIGNATURE_LEN_RANGE");
    private static final long CKS_RO_USER_FUNCTIONS = 1;
    private static final long CKS_RW_USER_FUNCTIONS = 3;
    private static final int PING_BYTES = 32;

    private final FunctionList functions;
    private final long session;

    Pkcs11Session(FunctionList functions, long session) {
        this.functions = functions;
        this.session = session;
    }

    /** Logs the user in. The login ends with the last session of this process. */
    public void login(byte[] pin) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            long code = functions.tryCall(Function.C_Login, session, USER, memory.copy(pin), pin.length);
            if (code != Cryptoki.CKR_OK && code != Cryptoki.CKR_USER_ALREADY_LOGGED_IN) {
                throw new Pkcs11Exception(Function.C_Login.name(), code);
            }
        }
    }

    /** Returns the handles of all matching objects. */
    public List<Long> find(Pkcs11Template template) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            functions.call(Function.C_FindObjectsInit, session, template.copyTo(memory), template.size());
            try {
                MemorySegment handles = memory.zeros((long) OBJECTS_PER_CALL * Long.BYTES);
                MemorySegment count = memory.words(0);
                List<Long> found = new ArrayList<>();
                do {
                    if (found.size() > MAX_OBJECTS) {
                        throw new Pkcs11Exception("the token has more than " + MAX_OBJECTS + " objects");
                    }
                    functions.call(
                            Function.C_FindObjects, session, handles.address(), OBJECTS_PER_CALL, count.address());
                    for (int i = 0; i < Math.min(CallMemory.word(count, 0), OBJECTS_PER_CALL); i++) {
                        found.add(CallMemory.word(handles, i));
                    }
                } while (CallMemory.word(count, 0) > 0);
                return found;
            } finally {
                functions.tryCall(Function.C_FindObjectsFinal, session);
            }
        }
    }

    /** Returns the length of an attribute in bytes, or -1 if the object does not have it or does not reveal it. */
    public long attributeLength(long object, long type) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            MemorySegment attribute = memory.words(type, 0, 0);
            long code = functions.tryCall(Function.C_GetAttributeValue, session, object, attribute.address(), 1);
            if (code == Cryptoki.CKR_ATTRIBUTE_SENSITIVE || code == Cryptoki.CKR_ATTRIBUTE_TYPE_INVALID) {
                return UNAVAILABLE_INFORMATION;
            }
            if (code != Cryptoki.CKR_OK) {
                throw new Pkcs11Exception(Function.C_GetAttributeValue.name(), code);
            }
            return CallMemory.word(attribute, 2);
        }
    }

    /** Returns an attribute in its native encoding, or nothing if the object does not have it or does not reveal it. */
    public Optional<byte[]> attribute(long object, long type) throws Pkcs11Exception {
        long length = attributeLength(object, type);
        if (length == UNAVAILABLE_INFORMATION) {
            return Optional.empty();
        }
        if (length < 0 || length > MAX_VALUE_BYTES) {
            throw new Pkcs11Exception("attribute 0x%x is longer than %d bytes".formatted(type, MAX_VALUE_BYTES));
        }
        try (CallMemory memory = new CallMemory()) {
            MemorySegment value = memory.zeros(length);
            MemorySegment attribute = memory.words(type, value.address(), length);
            functions.call(Function.C_GetAttributeValue, session, object, attribute.address(), 1);
            return Optional.of(CallMemory.read(value, CallMemory.word(attribute, 2)));
        }
    }

    /** Returns an attribute that is a template, such as CKA_WRAP_TEMPLATE; empty if the object does not have it. */
    Pkcs11Template template(long object, long type) throws Pkcs11Exception {
        long count = attributeLength(object, type) / ATTRIBUTE_BYTES;
        if (count <= 0) {
            return new Pkcs11Template();
        }
        if (count > MAX_NESTED_ATTRIBUTES) {
            throw new Pkcs11Exception("a template has more than " + MAX_NESTED_ATTRIBUTES + " attributes");
        }
        try (CallMemory memory = new CallMemory()) {
            MemorySegment nested = memory.zeros(count * ATTRIBUTE_BYTES);
            MemorySegment attribute = memory.words(type, nested.address(), nested.byteSize());
            // The first call fills in the types and lengths, and the second one the values.
            functions.call(Function.C_GetAttributeValue, session, object, attribute.address(), 1);
            List<MemorySegment> buffers = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                long length = Math.clamp(CallMemory.word(nested, 3L * i + 2), 0, MAX_NESTED_VALUE_BYTES);
                buffers.add(memory.zeros(length));
                nested.setAtIndex(JAVA_LONG, 3L * i + 1, buffers.getLast().address());
                nested.setAtIndex(JAVA_LONG, 3L * i + 2, length);
            }
            functions.call(Function.C_GetAttributeValue, session, object, attribute.address(), 1);
            Pkcs11Template values = new Pkcs11Template();
            for (int i = 0; i < count; i++) {
                values.bytes(
                        CallMemory.word(nested, 3L * i),
                        CallMemory.read(buffers.get(i), CallMemory.word(nested, 3L * i + 2)));
            }
            return values;
        }
    }

    public long create(Pkcs11Template template) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            return newObject(memory, template, Function.C_CreateObject, session);
        }
    }

    public long generateKey(Pkcs11Mechanism mechanism, Pkcs11Template template) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            return newObject(memory, template, Function.C_GenerateKey, session, mechanism.copyTo(memory));
        }
    }

    long derive(Pkcs11Mechanism mechanism, long base, Pkcs11Template template) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            return newObject(memory, template, Function.C_DeriveKey, session, mechanism.copyTo(memory), base);
        }
    }

    long unwrap(Pkcs11Mechanism mechanism, long key, byte[] wrapped, Pkcs11Template template) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            return newObject(
                    memory,
                    template,
                    Function.C_UnwrapKey,
                    session,
                    mechanism.copyTo(memory),
                    key,
                    memory.copy(wrapped),
                    wrapped.length);
        }
    }

    /** Calls a function whose last arguments are a template, its size and the new handle. */
    private long newObject(CallMemory memory, Pkcs11Template template, Function function, long... first)
            throws Pkcs11Exception {
        MemorySegment object = memory.words(0);
        LongStream last = LongStream.of(template.copyTo(memory), template.size(), object.address());
        functions.call(function, LongStream.concat(LongStream.of(first), last).toArray());
        return CallMemory.word(object, 0);
    }

    /** Returns the handle of the public key. */
    long generatePair(Pkcs11Mechanism mechanism, Pkcs11Template publicKey, Pkcs11Template privateKey)
            throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            MemorySegment keys = memory.words(0, 0);
            functions.call(
                    Function.C_GenerateKeyPair,
                    session,
                    mechanism.copyTo(memory),
                    publicKey.copyTo(memory),
                    publicKey.size(),
                    privateKey.copyTo(memory),
                    privateKey.size(),
                    keys.address(),
                    keys.address() + Long.BYTES);
            return CallMemory.word(keys, 0);
        }
    }

    boolean isLoggedIn() {
        try (CallMemory memory = new CallMemory()) {
            MemorySegment info = memory.words(0, 0, 0, 0);
            long code = functions.tryCall(Function.C_GetSessionInfo, session, info.address());
            long state = CallMemory.word(info, 1);
            return code == Cryptoki.CKR_OK && (state == CKS_RO_USER_FUNCTIONS || state == CKS_RW_USER_FUNCTIONS);
        }
    }

    /** Modules answer most other harmless calls from their memory, without the device. */
    boolean generatesRandom() {
        try (CallMemory memory = new CallMemory()) {
            return functions.tryCall(
                            Function.C_GenerateRandom,
                            session,
                            memory.zeros(PING_BYTES).address(),
                            PING_BYTES)
                    == Cryptoki.CKR_OK;
        }
    }

    public byte[] sign(Pkcs11Mechanism mechanism, long key, byte[] data) throws Pkcs11Exception {
        return transform(Function.C_SignInit, Function.C_Sign, mechanism, key, data);
    }

    boolean verify(Pkcs11Mechanism mechanism, long key, byte[] data, byte[] signature) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            functions.call(Function.C_VerifyInit, session, mechanism.copyTo(memory), key);
            functions.call(
                    Function.C_Verify,
                    session,
                    memory.copy(data),
                    data.length,
                    memory.copy(signature),
                    signature.length);
            return true;
        } catch (Pkcs11Exception e) {
            if (e.is(CKR_SIGNATURE_INVALID) || e.is(CKR_SIGNATURE_LEN_RANGE)) {
                return false;
            }
            throw e;
        }
    }

    public void destroy(long object) throws Pkcs11Exception {
        functions.call(Function.C_DestroyObject, session, object);
    }

    public byte[] encrypt(Pkcs11Mechanism mechanism, long key, byte[] plaintext) throws Pkcs11Exception {
        return transform(Function.C_EncryptInit, Function.C_Encrypt, mechanism, key, plaintext);
    }

    public byte[] decrypt(Pkcs11Mechanism mechanism, long key, byte[] ciphertext) throws Pkcs11Exception {
        return transform(Function.C_DecryptInit, Function.C_Decrypt, mechanism, key, ciphertext);
    }

    public byte[] wrap(Pkcs11Mechanism mechanism, long wrappingKey, long key) throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            MemorySegment output = memory.zeros(MAX_WRAPPED_BYTES);
            MemorySegment length = memory.words(MAX_WRAPPED_BYTES);
            functions.call(
                    Function.C_WrapKey,
                    session,
                    mechanism.copyTo(memory),
                    wrappingKey,
                    key,
                    output.address(),
                    length.address());
            return CallMemory.read(output, CallMemory.word(length, 0));
        }
    }

    private byte[] transform(Function init, Function step, Pkcs11Mechanism mechanism, long key, byte[] input)
            throws Pkcs11Exception {
        try (CallMemory memory = new CallMemory()) {
            functions.call(init, session, mechanism.copyTo(memory), key);
            MemorySegment output = memory.zeros((long) input.length + MAX_GROWTH_BYTES);
            MemorySegment length = memory.words(output.byteSize());
            functions.call(step, session, memory.copy(input), input.length, output.address(), length.address());
            return CallMemory.read(output, CallMemory.word(length, 0));
        }
    }

    @Override
    public void close() {
        functions.tryCall(Function.C_CloseSession, session);
    }
}
