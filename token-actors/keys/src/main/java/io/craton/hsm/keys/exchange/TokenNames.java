package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.token.TokenObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up what a token already has of the keys in a file, and whether their names are free. */
record TokenNames(KeyService keys) {
    /**
     * The versions that have an object with this public key. Any application can store a public key or certificate, so
     * one without its private key counts only if an operator has created it, or if it has the label.
     */
    List<Key.Version> versionsWith(Octets publicKey, String label) {
        Attributes same = Attributes.builder()
                .put(AttributeType.PUBLIC_KEY_INFO, publicKey)
                .build();
        List<Key.Version> versions = new ArrayList<>();
        for (ObjectHandle handle : keys.token().find(same)) {
            if (versions.stream().noneMatch(it -> it.handles().contains(handle))) {
                versions.add(versionOf(handle));
            }
        }
        return versions.stream()
                .filter(it -> hasPrivateKey(it)
                        || it.isOfOperator()
                        || (!label.isEmpty() && it.label().equals(label)))
                .toList();
    }

    Key.Version versionOf(ObjectHandle part) {
        return keys.find(part).selectedVersion();
    }

    /** The version with a private key, or else a public key. Of a key and its copies, the one with the label. */
    static Optional<Key.Version> holder(List<Key.Version> versions, String label) {
        return versions.stream()
                .filter(it -> TokenObject.of(it.main()).isKey())
                .min(Comparator.<Key.Version, Boolean>comparing(it -> !hasPrivateKey(it))
                        .thenComparing(it -> !it.label().equals(label))
                        .thenComparing(it -> it.certificates().isEmpty()));
    }

    static boolean hasPrivateKey(Key.Version version) {
        return version.main().is(ObjectClass.PRIVATE_KEY);
    }

    /**
     * Refuses early what the token would refuse, so that a dry run reports it and nothing else is imported.
     *
     * @param own the objects that will become parts of the new key
     */
    void requireFree(KeySelector name, String words, List<Key.Version> own) {
        Optional<Key> other;
        try {
            other = keys.lookUp(name);
        } catch (Refusal refusal) {
            throw refusal.kind() == ProblemKind.AMBIGUOUS_NAME ? keys.token().taken(words) : refusal;
        }
        other.filter(key -> own.stream().noneMatch(it -> it.handles().contains(key.selected())))
                .ifPresent(key -> {
                    throw key.owner()
                            .map(owner -> keys.token().taken(words, owner))
                            .orElseGet(() -> keys.token().taken(words));
                });
    }

    /** Refuses the label of a key for a certificate that matches no key. */
    void requireNoKey(String label) {
        keys.lookUp(KeySelector.name(label))
                .filter(key -> key.selectedVersion().main().isKey())
                .ifPresent(key -> {
                    throw Refusal.conflict("The certificate does not match " + keys.inWords(key)
                            + ": it was issued for another public key. Nothing was imported.");
                });
    }

    /**
     * The public key and the newest certificate that came before a key and lack its label or ID. Only an operator's
     * objects qualify: any application can store a certificate for a public key that it knows, and programs must not be
     * led to it.
     */
    List<TokenObject> partsToRename(ImportedKey key, List<Key.Version> same) {
        List<Key.Version> sources = key.known.map(List::of).orElse(same);
        return Stream.of(ObjectClass.PUBLIC_KEY, ObjectClass.CERTIFICATE)
                .flatMap(objectClass -> sources.stream()
                        .flatMap(version -> version.all(objectClass).stream())
                        .map(TokenObject::of)
                        .max(Comparator.comparing(key::hasId).thenComparing(TokenObject::handle))
                        .stream())
                .filter(part -> !key.hasId(part)
                        || (key.known.isEmpty() && !part.label().equals(key.label)))
                .filter(part -> part.attributes().flag(AttributeType.MODIFIABLE) && !part.isTrusted())
                .filter(part -> versionOf(part.handle()).isOfOperator())
                .toList();
    }

    /** The certificates that a key has, or will adopt. */
    Set<Octets> certificatesOf(ImportedKey key, Octets publicKey) {
        return key.known.map(List::of).orElseGet(() -> versionsWith(publicKey, key.label)).stream()
                .flatMap(version -> new KeyCertificates(keys).of(version).stream())
                .map(object -> object.bytes(AttributeType.VALUE))
                .collect(Collectors.toSet());
    }

    /** The copy of an application does not count: it can have false attributes, and can be destroyed. */
    boolean has(ParsedCertificate certificate) {
        return keys
                .token()
                .find(Attributes.builder()
                        .put(ObjectClass.CERTIFICATE)
                        .put(AttributeType.VALUE, certificate.encoded())
                        .build())
                .stream()
                .anyMatch(handle -> versionOf(handle).isOfOperator());
    }
}
