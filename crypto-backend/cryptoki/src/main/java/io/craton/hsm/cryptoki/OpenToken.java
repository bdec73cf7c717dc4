package io.craton.hsm.cryptoki;

import io.craton.hsm.cryptoki.DeviceDescription.MechanismInfo;
import io.craton.hsm.cryptoki.DeviceProfile.Quirk;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A token from C_Initialize to C_Finalize, with its pool of sessions. It executes the requests. Thread-safe. */
final class OpenToken implements AutoCloseable {
    /** CKM_RSA_PKCS_KEY_PAIR_GEN, CKM_EC_KEY_PAIR_GEN and CKM_AES_KEY_GEN, with their flags. */
    private static final Map<Long, Long> GENERATORS = Map.of(0L, 0x1_0000L, 0x1040L, 0x1_0000L, 0x1080L, 0x8000L);

    /** CKF_ENCRYPT, CKF_DECRYPT, CKF_SIGN and CKF_VERIFY, of which the client knows the ones that apply. */
    private static final MechanismInfo UNKNOWN = new MechanismInfo(0, 0, 0x2b00);

    private static final long CKR_USER_NOT_LOGGED_IN = Pkcs11Names.returnValue("USER_NOT_LOGGED_IN");
    private static final long CKR_DEVICE_ERROR = Pkcs11Names.returnValue("DEVICE_ERROR");
    private static final long CKR_SESSION_COUNT = Pkcs11Names.returnValue("SESSION_COUNT");

    private final Pkcs11Module module;
    private final DeviceToken token;
    private final DeviceProfile profile;
    private final TokenObjects objects;
    private final Deque<Pkcs11Session> idle = new ConcurrentLinkedDeque<>();
    private final Semaphore sessions = new Semaphore(0, true);
    private volatile @Nullable DeviceDescription description;
    private volatile boolean lost;
    private volatile boolean hasLoadedKeys;

    /** Those that the module passed after the login. Not every module implements both. */
    private final List<Predicate<Pkcs11Session>> healthChecks =
            new ArrayList<>(List.of(Pkcs11Session::isLoggedIn, Pkcs11Session::generatesRandom));

    private OpenToken(Pkcs11Module module, DeviceToken token, DeviceHost.Options options) {
        this.module = module;
        this.token = token;
        this.profile = options.profile();
        this.objects = new TokenObjects(profile, options.keySlots());
    }

    static OpenToken open(DeviceHost.Options options, String label, byte[] pin) throws Pkcs11Exception {
        Pkcs11Module module = Pkcs11Module.load(options.module());
        try {
            OpenToken opened = new OpenToken(module, module.token(label), options);
            opened.openSessions(options);
            Pkcs11Session first = opened.idle.getFirst();
            first.login(pin);
            opened.healthChecks.removeIf(check -> !check.test(first));
            return opened;
        } catch (Pkcs11Exception e) {
            module.close();
            throw e;
        }
    }

    private void openSessions(DeviceHost.Options options) throws Pkcs11Exception {
        try {
            for (int i = 0; i < options.sessions(); i++) {
                idle.add(module.open(token, options.readWrite()));
                sessions.release();
            }
        } catch (Pkcs11Exception e) {
            if (idle.isEmpty() || !e.is(CKR_SESSION_COUNT)) {
                throw e;
            }
        }
    }

    /** Whether the module must be initialised again. */
    boolean isLost() {
        return lost;
    }

    void execute(DeviceRequest kind, MessageReader in, MessageWriter out) throws Pkcs11Exception {
        if (lost) {
            throw Pkcs11Exception.unavailable("the connection to the device was lost");
        }
        sessions.acquireUninterruptibly();
        Pkcs11Session session = idle.removeFirst();
        try {
            dispatch(session, kind, in, out);
            if (profile.has(Quirk.KEEPS_KEYS_LOADED) && kind != DeviceRequest.DESCRIBE) {
                hasLoadedKeys = true;
            }
        } catch (Pkcs11Exception e) {
            // Some modules answer a bad ciphertext with CKR_DEVICE_ERROR. The probe follows every
            // refusal of a ciphertext, so that the delay does not reveal the module's code.
            boolean hasCiphertext = kind == DeviceRequest.DECRYPT || kind == DeviceRequest.UNWRAP;
            if ((e.isLostDevice() && !(hasCiphertext && e.is(CKR_DEVICE_ERROR)))
                    || (hasLoadedKeys && e.isUnspecific())
                    || (e.is(CKR_USER_NOT_LOGGED_IN) && !session.isLoggedIn())) {
                throw lose(String.valueOf(e.getMessage()));
            }
            if (hasCiphertext || e.isUnspecific() || e.isMissingKey()) {
                probe(session);
            }
            throw e;
        } finally {
            idle.addFirst(session);
            sessions.release();
        }
    }

    private Pkcs11Exception lose(String reason) {
        lost = true;
        return Pkcs11Exception.unavailable(reason);
    }

    /** A token that was removed or has lost its login may look empty, or fail as it does for bad input. */
    private void probe(Pkcs11Session session) throws Pkcs11Exception {
        if (!module.tokenIn(token.slot()).equals(Optional.of(token))
                || !healthChecks.stream().allMatch(check -> check.test(session))) {
            throw lose("the token does not answer, or has ended the login");
        }
    }

    private void dispatch(Pkcs11Session session, DeviceRequest kind, MessageReader in, MessageWriter out)
            throws Pkcs11Exception {
        switch (kind) {
            case TOKENS, LOGIN -> throw new IllegalArgumentException(kind + " needs no session");
            case DESCRIBE -> {
                probe(session);
                describe().write(out);
            }
            case FIND -> {
                synchronized (objects.lock(DeviceKey.NONE)) {
                    objects.writePage(session, Pkcs11Template.read(in), DeviceKey.read(in), types(in), out);
                }
                probe(session);
            }
            case DESTROY -> {
                objects.destroy(session, DeviceKey.read(in));
                probe(session);
            }
            case ATTRIBUTES -> objects.write(session, handle(session, in), types(in), out);
            case NESTED_TEMPLATE ->
                session.template(handle(session, in), in.number()).write(out);
            case CREATE -> create(session, in, out, session::create);
            case GENERATE, GENERATE_PAIR, UNWRAP, DERIVE ->
                createKey(session, kind, Pkcs11Mechanism.read(in, profile), in, out);
            case WRAP ->
                out.secret(session.wrap(Pkcs11Mechanism.read(in, profile), handle(session, in), handle(session, in)));
            case SIGN -> out.secret(use(session, in, session::sign));
            case ENCRYPT -> out.secret(use(session, in, session::encrypt));
            case DECRYPT -> out.secret(use(session, in, session::decrypt));
            case VERIFY -> {
                byte[] signature = in.bytes();
                boolean isValid =
                        use(session, in, (mechanism, key, data) -> session.verify(mechanism, key, data, signature));
                out.number(isValid ? 1 : 0);
            }
        }
    }

    private interface Operation<T> {
        T apply(Pkcs11Mechanism mechanism, long key, byte[] data) throws Pkcs11Exception;
    }

    private <T> T use(Pkcs11Session session, MessageReader in, Operation<T> operation) throws Pkcs11Exception {
        Pkcs11Mechanism mechanism = Pkcs11Mechanism.read(in, profile);
        DeviceKey key = DeviceKey.read(in);
        byte[] data = in.bytes();
        long handle = objects.recentHandle(session, key);
        try {
            return operation.apply(mechanism, handle, data);
        } catch (Pkcs11Exception e) {
            if (!e.isStaleHandle()) {
                throw e;
            }
            return operation.apply(mechanism, objects.handle(session, key), data);
        }
    }

    private void createKey(
            Pkcs11Session session, DeviceRequest kind, Pkcs11Mechanism mechanism, MessageReader in, MessageWriter out)
            throws Pkcs11Exception {
        if (kind == DeviceRequest.GENERATE) {
            create(session, in, out, template -> session.generateKey(mechanism, template));
        } else if (kind == DeviceRequest.GENERATE_PAIR) {
            long publicKey = objects.generatePair(session, mechanism, Pkcs11Template.read(in), Pkcs11Template.read(in));
            objects.write(session, publicKey, types(in), out);
        } else if (kind == DeviceRequest.DERIVE) {
            long base = handle(session, in);
            create(session, in, out, template -> session.derive(mechanism, base, template));
        } else {
            long wrappingKey = handle(session, in);
            byte[] wrapped = in.bytes();
            create(session, in, out, template -> session.unwrap(mechanism, wrappingKey, wrapped, template));
        }
    }

    private void create(Pkcs11Session session, MessageReader in, MessageWriter out, TokenObjects.Creation creation)
            throws Pkcs11Exception {
        Pkcs11Template template = Pkcs11Template.read(in);
        List<Long> types = types(in);
        boolean isTemporary = types.contains(Cryptoki.CKA_VALUE)
                && !template.flag(Cryptoki.CKA_TOKEN).orElse(true);
        long handle = isTemporary ? creation.create(template) : objects.createOnce(session, template, creation);
        try {
            objects.write(session, handle, types, out);
        } finally {
            if (isTemporary) {
                session.destroy(handle);
            }
        }
    }

    private long handle(Pkcs11Session session, MessageReader in) throws Pkcs11Exception {
        return objects.handle(session, DeviceKey.read(in));
    }

    private static List<Long> types(MessageReader in) throws Pkcs11Exception {
        List<Long> types = new ArrayList<>();
        for (int i = in.count(); i > 0; i--) {
            types.add(in.number());
        }
        return types;
    }

    private DeviceDescription describe() throws Pkcs11Exception {
        DeviceDescription known = description;
        if (known != null) {
            return known;
        }
        Map<Long, MechanismInfo> mechanisms = new HashMap<>();
        boolean isIncomplete = profile.has(Quirk.INCOMPLETE_MECHANISM_LIST);
        for (long type : module.mechanisms(token)) {
            module.mechanism(token, type)
                    .or(() -> Optional.of(UNKNOWN).filter(_ -> isIncomplete))
                    .ifPresent(info -> mechanisms.put(type, info));
        }
        if (isIncomplete) {
            GENERATORS.forEach((type, flags) -> mechanisms.put(type, new MechanismInfo(0, 0, flags)));
        }
        mechanisms.compute(Cryptoki.CKM_AES_KEY_WRAP_KWP, (type, _) -> mechanisms.get(profile.number(type)));
        mechanisms.keySet().removeIf(profile::hides);
        known = new DeviceDescription(token, profile, mechanisms);
        description = known;
        return known;
    }

    /** Like {@link #close}, but fails if the module does. */
    void save() throws Pkcs11Exception {
        close();
        module.requireFinalised();
    }

    /** No request may be running. */
    @Override
    public void close() {
        lost = true;
        idle.forEach(Pkcs11Session::close);
        idle.clear();
        module.close();
    }
}
