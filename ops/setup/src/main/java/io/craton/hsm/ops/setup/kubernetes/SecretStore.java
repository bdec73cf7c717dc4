package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.files.SetupException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The Secrets of one namespace. Each call is atomic, and throws a {@link SetupException} if its result is unknown. */
interface SecretStore {
    /** Changes to {@code entries} are local until they are passed to {@link #replace}. */
    record Secret(String name, String version, SortedMap<String, byte[]> entries) {
        byte[] require(String entry) {
            byte[] content = entries.get(entry);
            if (content == null) {
                throw new SetupException("the Secret " + name + " lacks the entry " + entry + "; restore it");
            }
            return content;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    Optional<Secret> read(String name);

    /** Does nothing if the Secret exists. */
    void create(String name, Map<String, byte[]> entries);

    /** Returns false, and does nothing, if the Secret has changed since it was read. */
    boolean replace(Secret secret);
}
