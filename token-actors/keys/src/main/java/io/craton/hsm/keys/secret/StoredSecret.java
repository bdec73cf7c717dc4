package io.craton.hsm.keys.secret;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.keys.use.KeyOperations;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A snapshot of a secret with all its versions, without their values. */
public record StoredSecret(Key key) {
    /** Zero if the secret has only settings so far. */
    public int currentVersion() {
        return SecretVersion.of(key.current()).isNotWritten()
                ? 0
                : key.current().number();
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
        int oldest = Math.max(
                key.constraints().minDecryptionVersion(), current - SecretChange.kept(key.constraints(), defaults) + 1);
        return IntStream.concat(
                        key.versions().stream().mapToInt(Key.Version::number).filter(number -> number < oldest),
                        IntStream.rangeClosed(oldest, current))
                .mapToObj(number -> new SecretVersion(number, key.version(number)))
                .toList();
    }
}
