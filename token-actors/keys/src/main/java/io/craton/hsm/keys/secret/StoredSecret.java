package io.craton.hsm.keys.secret;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.keys.use.KeyOperations;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A snapshot of a secret with all its versions, without their values. */
public record StoredSecret(Key key) {
    /** Vault's default. The clients of other interfaces expect the versions of their secrets to stay. */
    private static final int KEPT_OF_KV = 10;

    /** Zero if the secret has only settings so far. */
    public int currentVersion() {
        return SecretVersion.of(key.current()).isNotWritten()
                ? 0
                : key.current().number();
    }

    /** How many of the newest versions a write keeps, if the token has these defaults. */
    int kept(KeyConstraints defaults) {
        int chosen = key.constraints().keptVersions() == 0
                ? defaults.keptVersions()
                : key.constraints().keptVersions();
        int usual = key.constraints().vaultCreationMillis() == 0 ? KeyEdit.KeptVersions.MAX : KEPT_OF_KV;
        return chosen == 0 ? usual : chosen;
    }

    /**
     * Empty if the version never existed, or if it is destroyed and older than the versions that are kept.
     *
     * @param number {@link KeyOperations#CURRENT} for the current one
     */
    public Optional<SecretVersion> version(int number, KeyConstraints defaults) {
        int wanted = number == KeyOperations.CURRENT ? currentVersion() : number;
        return versions(defaults).stream().filter(it -> it.number() == wanted).findFirst();
    }

    /** Oldest first. The token keeps no record of a destroyed version, so these are the gaps among the kept numbers. */
    public List<SecretVersion> versions(KeyConstraints defaults) {
        int current = currentVersion();
        int oldest = Math.max(1, current - kept(defaults) + 1);
        return IntStream.concat(
                        key.versions().stream().mapToInt(Key.Version::number).filter(number -> number < oldest),
                        IntStream.rangeClosed(oldest, current))
                .mapToObj(number -> new SecretVersion(number, key.version(number)))
                .toList();
    }

    /** Those of these versions that still have a value, oldest first. */
    List<Key.Version> withValues(List<Integer> numbers) {
        return key.versions().stream()
                .filter(it ->
                        numbers.contains(it.number()) && !SecretVersion.of(it).isDestroyed())
                .toList();
    }
}
