package io.craton.hsm.ops.backup;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.ops.backup.BackupEnvelope.Header;
import io.craton.hsm.ops.backup.BackupEnvelope.Protection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The file key of a token backup, with the header that lets the holder of a passphrase or of shares recover it. */
public final class TokenBackupKey implements AutoCloseable {
    private static final int SALT_BYTES = 32;

    private final Header header;
    private final DataKey key;
    private final List<String> shares;

    private TokenBackupKey(Header header, DataKey key, List<String> shares) {
        this.header = header;
        this.key = key;
        this.shares = shares;
    }

    /** Slow. The caller keeps ownership of the passphrase. */
    public static TokenBackupKey withPassphrase(CryptoModule crypto, Secret passphrase) {
        DataKey key = DataKey.generate(crypto::random);
        PinWrap.WrappedKey wrapped =
                crypto.pass(() -> crypto.pinWrap().wrap(key, passphrase, PinWrap.DEFAULT_ITERATIONS));
        ByteBuffer slot = ByteBuffer.allocate(
                        Integer.BYTES + SALT_BYTES + wrapped.blob().length())
                .putInt(wrapped.iterations())
                .put(wrapped.salt().toByteArray())
                .put(wrapped.blob().toByteArray());
        return new TokenBackupKey(new Header(Protection.PASSPHRASE, Octets.wrap(slot.array())), key, List.of());
    }

    /** @throws IllegalArgumentException as {@link ShareSet#requireSizes} does */
    public static TokenBackupKey withShares(CryptoModule crypto, int threshold, int count) {
        try (ShareSet.Split split = ShareSet.split(threshold, count, crypto::random)) {
            return new TokenBackupKey(
                    new Header(Protection.SHARES, split.set().encoded()),
                    DataKey.of(crypto.secrets().take(split.secret().clone())),
                    split.shares().stream()
                            .map(share -> new String(share.text(), StandardCharsets.US_ASCII).strip())
                            .toList());
        }
    }

    /**
     * Recovers the key of an existing backup. Slow.
     *
     * @param secret the passphrase, or shares that are separated by commas; the caller keeps ownership
     */
    public static TokenBackupKey of(CryptoModule crypto, Path backup, Secret secret, boolean isShares)
            throws BackupException {
        Header header;
        try (InputStream in = Files.newInputStream(backup)) {
            header = Header.read(in);
        } catch (IOException e) {
            throw BackupException.of("cannot read the backup", e);
        }
        if (header.protection() != (isShares ? Protection.SHARES : Protection.PASSPHRASE)) {
            throw new BackupException(
                    switch (header.protection()) {
                        case CLUSTER_KEY -> "this is the backup of a whole cluster; use 'craton-hsm restore'";
                        case PASSPHRASE -> "this backup is protected by a passphrase, not by shares";
                        case SHARES -> "this backup is protected by shares, not by a passphrase";
                    });
        }
        return new TokenBackupKey(
                header, isShares ? combined(crypto, header, secret) : unwrapped(crypto, header, secret), List.of());
    }

    private static DataKey unwrapped(CryptoModule crypto, Header header, Secret passphrase) throws BackupException {
        byte[] slot = header.keySlot().toByteArray();
        int blob = Integer.BYTES + SALT_BYTES;
        if (slot.length <= blob) {
            throw BackupEnvelope.damaged();
        }
        PinWrap.WrappedKey wrapped = new PinWrap.WrappedKey(
                Octets.copyOf(slot, Integer.BYTES, SALT_BYTES),
                ByteBuffer.wrap(slot).getInt(),
                Octets.copyOf(slot, blob, slot.length - blob));
        return Optional.of(passphrase)
                .filter(given -> given.length() > 0)
                .flatMap(given -> crypto.pass(() -> crypto.pinWrap().unwrap(wrapped, given)))
                .orElseThrow(() -> new BackupException("the passphrase is incorrect, or the backup is damaged"));
    }

    private static DataKey combined(CryptoModule crypto, Header header, Secret given) throws BackupException {
        byte[] text = given.withBytes(byte[]::clone);
        List<Share> shares = new ArrayList<>();
        try {
            shares.addAll(Share.parseList(text));
            return DataKey.of(
                    crypto.secrets().take(ShareSet.decode(header.keySlot()).combine(shares)));
        } catch (InvalidShareException e) {
            throw new BackupException(String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw BackupEnvelope.damaged();
        } finally {
            shares.forEach(Share::close);
            Arrays.fill(text, (byte) 0);
        }
    }

    /** The shares of a new key, for their custodians; otherwise empty. */
    public List<String> shares() {
        return shares;
    }

    Header header() {
        return header;
    }

    DataKey key() {
        return key;
    }

    @Override
    public void close() {
        key.close();
    }
}
