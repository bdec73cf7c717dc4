package io.craton.hsm.cryptoki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Uses a device in the terms of standard PKCS#11, through a helper process. Thread-safe. The caller wipes the arrays and
 * templates that it passes and receives.
 *
 * <p>A request that creates an object can be repeated: if an object has the class and label of the template, the helper
 * returns that one. It also returns the attributes in {@code read}. If they include CKA_VALUE and the template has
 * CKA_TOKEN false, it then destroys the object.
 */
public final class DeviceClient {
    /** Limits the memory that a faulty helper can take with one search. */
    private static final int MAX_FOUND_BYTES = 16 << 20;

    private static final int MAX_SEARCH_TIMEOUTS = 60;

    private interface Result<T> {
        T read(MessageReader in) throws Pkcs11Exception;
    }

    private final DeviceTransport transport;
    private final Duration timeout;

    /** @param timeout for each request; the generation of an RSA key may take 60 times as long */
    public DeviceClient(DeviceTransport transport, Duration timeout) {
        this.transport = transport;
        this.timeout = timeout;
    }

    /** Only for {@link DeviceProcess#readOnly}. */
    public List<DeviceToken> tokens() throws Pkcs11Exception {
        return call(DeviceRequest.TOKENS, in -> all(in, DeviceToken::read));
    }

    /** Only for {@link DeviceProcess#readOnly}. Other transports log in by themselves. */
    public void login(String token, byte[] pin) throws Pkcs11Exception {
        var _ = call(DeviceRequest.LOGIN, _ -> true, token.getBytes(StandardCharsets.UTF_8), pin);
    }

    /** Also checks that the device answers. */
    public DeviceDescription describe() throws Pkcs11Exception {
        return call(DeviceRequest.DESCRIBE, DeviceDescription::read);
    }

    /** Takes several requests, and fails as unavailable if the module is initialised again between them. */
    public List<DeviceObject> find(Pkcs11Template match, long... read) throws Pkcs11Exception {
        record Page(int bytes, long remaining, List<DeviceObject> objects) {}
        List<DeviceObject> found = new ArrayList<>();
        long deadline = System.nanoTime() + MAX_SEARCH_TIMEOUTS * timeout.toNanos();
        long bytes = 0;
        while (bytes <= MAX_FOUND_BYTES && System.nanoTime() - deadline < 0) {
            DeviceKey after = found.isEmpty() ? DeviceKey.NONE : found.getLast().key();
            Page page = call(
                    DeviceRequest.FIND,
                    in -> new Page(in.size(), in.number(), all(in, DeviceObject::read)),
                    match,
                    after,
                    read);
            found.addAll(page.objects);
            if (page.objects.isEmpty() || page.objects.size() >= page.remaining) {
                return found;
            }
            bytes += page.bytes;
        }
        throw new Pkcs11Exception("the device has too many objects to list");
    }

    /** Leaves out the attributes that the object does not have or does not reveal. */
    public Pkcs11Template attributes(DeviceKey key, long... read) throws Pkcs11Exception {
        return call(DeviceRequest.ATTRIBUTES, DeviceObject::read, key, read).attributes();
    }

    /** Reads an attribute such as CKA_WRAP_TEMPLATE. The result is empty if the object does not have it. */
    public Pkcs11Template nestedTemplate(DeviceKey key, long type) throws Pkcs11Exception {
        return call(DeviceRequest.NESTED_TEMPLATE, Pkcs11Template::read, key, type);
    }

    public DeviceObject generate(Pkcs11Mechanism mechanism, Pkcs11Template template, long... read)
            throws Pkcs11Exception {
        return call(DeviceRequest.GENERATE, DeviceObject::read, mechanism, template, read);
    }

    /** Returns the public key. */
    public DeviceObject generatePair(
            Pkcs11Mechanism mechanism, Pkcs11Template publicKey, Pkcs11Template privateKey, long... read)
            throws Pkcs11Exception {
        return call(DeviceRequest.GENERATE_PAIR, DeviceObject::read, mechanism, publicKey, privateKey, read);
    }

    public DeviceObject create(Pkcs11Template template, long... read) throws Pkcs11Exception {
        return call(DeviceRequest.CREATE, DeviceObject::read, template, read);
    }

    public DeviceObject unwrap(
            Pkcs11Mechanism mechanism, DeviceKey wrappingKey, byte[] wrapped, Pkcs11Template template, long... read)
            throws Pkcs11Exception {
        return call(DeviceRequest.UNWRAP, DeviceObject::read, mechanism, wrappingKey, wrapped, template, read);
    }

    public DeviceObject derive(Pkcs11Mechanism mechanism, DeviceKey base, Pkcs11Template template, long... read)
            throws Pkcs11Exception {
        return call(DeviceRequest.DERIVE, DeviceObject::read, mechanism, base, template, read);
    }

    /** Destroys every object with this name. Succeeds if a working device has none. */
    public void destroy(DeviceKey key) throws Pkcs11Exception {
        var _ = call(DeviceRequest.DESTROY, _ -> true, key);
    }

    public byte[] sign(Pkcs11Mechanism mechanism, DeviceKey key, byte[] data) throws Pkcs11Exception {
        return call(DeviceRequest.SIGN, MessageReader::bytes, mechanism, key, data);
    }

    public boolean verify(Pkcs11Mechanism mechanism, DeviceKey key, byte[] data, byte[] signature)
            throws Pkcs11Exception {
        return call(DeviceRequest.VERIFY, in -> in.number() == 1, signature, mechanism, key, data);
    }

    public byte[] encrypt(Pkcs11Mechanism mechanism, DeviceKey key, byte[] plaintext) throws Pkcs11Exception {
        return call(DeviceRequest.ENCRYPT, MessageReader::bytes, mechanism, key, plaintext);
    }

    public byte[] decrypt(Pkcs11Mechanism mechanism, DeviceKey key, byte[] ciphertext) throws Pkcs11Exception {
        return call(DeviceRequest.DECRYPT, MessageReader::bytes, mechanism, key, ciphertext);
    }

    public byte[] wrap(Pkcs11Mechanism mechanism, DeviceKey wrappingKey, DeviceKey key) throws Pkcs11Exception {
        return call(DeviceRequest.WRAP, MessageReader::bytes, mechanism, wrappingKey, key);
    }

    private static <T> List<T> all(MessageReader in, Result<T> element) throws Pkcs11Exception {
        List<T> elements = new ArrayList<>();
        while (in.hasMore()) {
            elements.add(element.read(in));
        }
        return elements;
    }

    private <T> T call(DeviceRequest kind, Result<T> result, Object... fields) throws Pkcs11Exception {
        byte[] request = encode(kind, fields);
        byte[] reply = {};
        try {
            if (request.length > DeviceTransport.MAX_MESSAGE_BYTES) {
                throw new Pkcs11Exception("the request is too large for a device");
            }
            reply = transport.exchange(request, DeviceRequest.limit(request, timeout));
            MessageReader in = DeviceRequest.result(reply);
            T value = result.read(in);
            MessageReader.require(!in.hasMore());
            return value;
        } catch (IOException e) {
            throw Pkcs11Exception.of(e);
        } finally {
            MessageWriter.wipe(request);
            MessageWriter.wipe(reply);
        }
    }

    private static byte[] encode(DeviceRequest kind, Object... fields) {
        try (MessageWriter out = new MessageWriter()) {
            out.number(kind.number());
            for (Object field : fields) {
                switch (field) {
                    case Pkcs11Mechanism mechanism -> mechanism.write(out);
                    case DeviceKey key -> key.write(out);
                    case Pkcs11Template template -> template.write(out);
                    case Long number -> out.number(number);
                    case long[] numbers -> Arrays.stream(numbers).forEach(out.number(numbers.length)::number);
                    default -> out.bytes((byte[]) field);
                }
            }
            return out.toByteArray();
        }
    }
}
