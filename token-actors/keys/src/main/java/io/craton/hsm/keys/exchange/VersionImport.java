package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.file.KeyFile;
import io.craton.hsm.keys.lifecycle.KeyRotation;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.token.KeyWording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The import of a file as the next version of a key. The version is created in one change with its certificates, after
 * those of their issuers. A key that the token already has is refused, so a repeated import adds no second version.
 *
 * <p>Methods block, and throw a {@link Refusal}. The file must stay open. Not thread-safe.
 */
public final class VersionImport {
    private final KeyService keys;
    private final Key key;
    private final KeyFile.Entry entry;
    private final Attributes facts;
    private final List<ParsedCertificate> certificates = new ArrayList<>();
    private final KeyFileImport issuers;

    /** Checks the file, and changes nothing. */
    public VersionImport(KeyService keys, Key key, KeyFile file) {
        this.keys = keys;
        this.key = key;
        this.entry = onlyKey(file);
        this.facts = KeyFileReading.checked(keys, entry, entry.template());
        if (!facts.keyType().equals(key.main().attributes().keyType())) {
            throw Refusal.conflict("The file has " + KeyFileReading.inWords(entry) + ", but a new version must have the"
                    + " same type as " + KeyWording.of(key.current()) + ".");
        }
        Octets publicKey = facts.bytes(AttributeType.PUBLIC_KEY_INFO).orElse(Octets.EMPTY);
        known(publicKey).ifPresent(version -> {
            throw Refusal.conflict("The token already has this key, as " + KeyWording.of(version) + ".");
        });
        this.issuers = KeyFileImport.ofIssuers(keys, file, publicKey, certificates);
        if (certificates.isEmpty() && !issuers.items().isEmpty()) {
            throw Refusal.malformed("No certificate in the file belongs to the key.");
        }
    }

    private static KeyFile.Entry onlyKey(KeyFile file) {
        List<KeyFile.Entry> found = file.entries().stream()
                .filter(it -> it.objectClass().holdsKeyMaterial())
                .toList();
        if (found.size() != 1) {
            throw Refusal.malformed(
                    "A new version needs exactly one private or secret key. In a keystore, select it by its alias.");
        }
        return found.getFirst();
    }

    /** A secret key has only a short check value, so it is compared with the versions of this key alone. */
    private Optional<Key.Version> known(Octets publicKey) {
        if (!publicKey.isEmpty()) {
            return new TokenNames(keys)
                    .versionsWith(publicKey, "").stream()
                            .filter(TokenNames::hasPrivateKey)
                            .findFirst();
        }
        return facts.bytes(AttributeType.CHECK_VALUE)
                .flatMap(check -> key.versions().stream()
                        .filter(it -> it.main().bytes(AttributeType.CHECK_VALUE).equals(check))
                        .findFirst());
    }

    /** The key and the certificates of the file. */
    public List<KeyFileImport.Item> items() {
        List<KeyFileImport.Item> items = new ArrayList<>();
        items.add(new KeyFileImport.Item(entry.objectClass(), KeySpec.describe(facts), key.name(), false));
        certificates.forEach(
                _ -> items.add(new KeyFileImport.Item(ObjectClass.CERTIFICATE, "X.509", key.name(), false)));
        items.addAll(issuers.items());
        return items;
    }

    /** See {@link KeyRotation#addVersion}. The token gives the certificates the label and the ID of the version. */
    public Key run(Overlap overlap, Staging staging) {
        issuers.run();
        List<Template> own =
                certificates.stream().map(it -> it.template("", Octets.EMPTY)).toList();
        try (SuppliedKey material =
                new SuppliedKey(entry.template().copy(entry.attributes(), keys.secretMemory()), own)) {
            return keys.rotation().addVersion(key, material, overlap, staging);
        }
    }
}
