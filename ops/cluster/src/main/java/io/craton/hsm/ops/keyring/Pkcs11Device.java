package io.craton.hsm.ops.keyring;

import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.KeyDevice;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Mechanism;
import io.craton.hsm.cryptoki.Pkcs11Module;
import io.craton.hsm.cryptoki.Pkcs11Session;
import io.craton.hsm.cryptoki.Pkcs11Template;
import io.craton.hsm.ops.config.KeyProtectionSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts a key with an AES key in another vendor's PKCS#11 module. A blob is the initialisation vector (12), followed
 * by the output of AES-GCM. Thread-safe.
 */
final class Pkcs11Device implements KeyDevice {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final byte[] CONTEXT = "craton cluster key file v1".getBytes(StandardCharsets.US_ASCII);
    private static final int IV_BYTES = 12;
    private static final int MAX_PIN_BYTES = 1024;

    private final KeyProtectionSettings.Pkcs11 settings;

    /** A native call cannot be interrupted, so a module that hangs keeps this thread. Guarded by this. */
    private @Nullable Thread caller;

    /** The modification time of the PIN file when the token rejected it. Further attempts would lock the token. */
    private volatile @Nullable FileTime rejectedPin;

    private interface Use {
        byte[] apply(Pkcs11Session session, long key) throws Pkcs11Exception;
    }

    Pkcs11Device(KeyProtectionSettings.Pkcs11 settings) {
        this.settings = settings;
    }

    @Override
    public byte[] wrap(byte[] key) throws IOException {
        byte[] iv = new byte[IV_BYTES];
        ModuleRandom.fill(iv);
        byte[] encrypted = call((session, handle) -> session.encrypt(Pkcs11Mechanism.aesGcm(iv, CONTEXT), handle, key));
        return ByteBuffer.allocate(IV_BYTES + encrypted.length)
                .put(iv)
                .put(encrypted)
                .array();
    }

    @Override
    public byte[] unwrap(byte[] blob) throws IOException {
        if (blob.length <= IV_BYTES) {
            throw new IOException("the key was not encrypted by a PKCS#11 module");
        }
        Pkcs11Mechanism mechanism = Pkcs11Mechanism.aesGcm(Arrays.copyOf(blob, IV_BYTES), CONTEXT);
        return call((session, handle) ->
                session.decrypt(mechanism, handle, Arrays.copyOfRange(blob, IV_BYTES, blob.length)));
    }

    private synchronized byte[] call(Use use) throws IOException {
        if (caller != null && caller.isAlive()) {
            throw new IOException(settings.module() + " has still not answered an earlier call");
        }
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        caller = Thread.ofPlatform().daemon().name("key-device").start(() -> {
            try {
                result.complete(withKey(use));
            } catch (IOException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        try {
            if (caller.join(TIMEOUT)) {
                return result.get(0, TimeUnit.SECONDS);
            }
            var _ = result.thenAccept(Pkcs11Device::wipe);
            throw new IOException(settings.module() + " did not answer within " + TIMEOUT.toSeconds() + " s");
        } catch (ExecutionException | TimeoutException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(settings.module() + " failed", e);
        } catch (InterruptedException e) {
            var _ = result.thenAccept(Pkcs11Device::wipe);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + settings.module());
        }
    }

    private byte[] withKey(Use use) throws IOException {
        try (Pkcs11Module module = Pkcs11Module.load(settings.module());
                Pkcs11Session session = module.open(module.token(settings.token()), false)) {
            logIn(session);
            List<Long> keys = session.find(new Pkcs11Template()
                    .number(Cryptoki.CKA_CLASS, Cryptoki.CKO_SECRET_KEY)
                    .number(Cryptoki.CKA_KEY_TYPE, Cryptoki.CKK_AES)
                    .text(Cryptoki.CKA_LABEL, settings.key()));
            if (keys.size() != 1) {
                throw new IOException("token " + settings.token() + " has " + keys.size() + " AES keys with the label "
                        + settings.key() + "; it needs exactly one");
            }
            return use.apply(session, keys.getFirst());
        } catch (Pkcs11Exception e) {
            throw new IOException(settings.module() + ": " + e.getMessage(), e);
        }
    }

    private void logIn(Pkcs11Session session) throws IOException, Pkcs11Exception {
        FileTime modified = Files.getLastModifiedTime(settings.pinFile());
        if (!modified.equals(rejectedPin)) {
            byte[] pin = pin();
            try {
                session.login(pin);
                return;
            } catch (Pkcs11Exception e) {
                if (!e.is(Cryptoki.CKR_PIN_INCORRECT)) {
                    throw e;
                }
                rejectedPin = modified;
            } finally {
                wipe(pin);
            }
        }
        throw new IOException("token " + settings.token() + " rejected the PIN in " + settings.pinFile()
                + "; it is not tried again until the file changes");
    }

    private static void wipe(byte[] secret) {
        Arrays.fill(secret, (byte) 0);
    }

    /** The first line of the file. */
    private byte[] pin() throws IOException {
        byte[] content = new byte[MAX_PIN_BYTES];
        try (InputStream in = Files.newInputStream(settings.pinFile())) {
            int read = in.readNBytes(content, 0, content.length);
            int length = 0;
            while (length < read && content[length] != '\n' && content[length] != '\r') {
                length++;
            }
            return Arrays.copyOf(content, length);
        } finally {
            wipe(content);
        }
    }
}
