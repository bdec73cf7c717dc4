package io.craton.hsm.keys.file;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.keys.file.KeyFile.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the entries of a file. Closing it wipes those that were not handed over. */
final class Entries implements AutoCloseable {
    private final @Nullable String selected;
    private final SecretStore secrets;
    private final List<Entry> entries = new ArrayList<>();

    Entries(@Nullable String selected, SecretStore secrets) {
        this.selected = selected;
        this.secrets = secrets;
    }

    /** Keys that are not wanted need not be decrypted. Java ignores the case of aliases. */
    boolean wants(String alias) {
        return selected == null || selected.equalsIgnoreCase(alias);
    }

    void pkcs8(String alias, byte[] encoded) throws KeyFileException {
        privateKey(alias, "PRIVATE KEY", encoded);
    }

    void privateKey(String alias, String format, byte[] encoded) throws KeyFileException {
        try {
            add(alias, KeyTemplates.privateKey(format, encoded, secrets));
        } catch (Der.MalformedException e) {
            throw about(alias, String.valueOf(e.getMessage()));
        }
    }

    /** Wipes the material. */
    void privateKey(Attributes open, Map<AttributeType, byte[]> material)
            throws Der.MalformedException, KeyFileException {
        add(
                "",
                KeyTemplates.withMaterial(
                        open.toBuilder().put(ObjectClass.PRIVATE_KEY).build(), material, secrets));
    }

    /** @param type empty if the key has an algorithm that tokens do not support */
    void secretKey(String alias, Optional<KeyType> type, byte[] value) throws Der.MalformedException, KeyFileException {
        if (type.isEmpty() || value.length == 0) {
            throw about(alias, "only secret keys for AES and HMAC are supported");
        }
        add(
                alias,
                KeyTemplates.withMaterial(
                        Attributes.builder()
                                .put(ObjectClass.SECRET_KEY)
                                .put(type.get())
                                .build(),
                        Map.of(AttributeType.VALUE, value),
                        secrets));
    }

    void publicKey(byte[] info) throws Der.MalformedException, KeyFileException {
        add(
                "",
                Template.of(KeyTemplates.publicKey(info).toBuilder()
                        .put(AttributeType.PUBLIC_KEY_INFO, KeyTemplates.canonical(Octets.copyOf(info)))
                        .build()));
    }

    void certificate(String alias, byte[] encoded) throws Der.MalformedException, KeyFileException {
        add(alias, Template.of(KeyTemplates.certificate(encoded)));
    }

    private void add(String alias, Template template) throws KeyFileException {
        entries.add(new Entry(alias, template));
        if (entries.size() > KeyFile.MAX_ENTRIES) {
            throw new KeyFileException("it has more than " + KeyFile.MAX_ENTRIES + " keys and certificates");
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    private static KeyFileException about(String alias, String problem) {
        return new KeyFileException(
                alias.isEmpty()
                        ? problem
                        : problem + " (entry \"" + Printable.shortened(alias) + "\"; select other entries by alias)");
    }

    KeyFile handOver() throws KeyFileException {
        List<Entry> wanted =
                new ArrayList<>(entries.stream().filter(it -> wants(it.alias())).toList());
        for (int i = 0; i < wanted.size(); i++) {
            Optional<Octets> issuer = wanted.get(i).attributes().bytes(AttributeType.ISSUER);
            entries.stream()
                    .filter(it ->
                            issuer.isPresent() && issuer.equals(it.attributes().bytes(AttributeType.SUBJECT)))
                    .filter(it -> !wanted.contains(it))
                    .findFirst()
                    .ifPresent(wanted::add);
        }
        if (wanted.isEmpty()) {
            throw new KeyFileException(
                    selected == null ? "it contains no key or certificate" : "it has no entry with this alias");
        }
        entries.removeAll(wanted);
        return new KeyFile(List.copyOf(wanted));
    }

    @Override
    public void close() {
        new KeyFile(entries).close();
    }
}
