package io.craton.hsm.ops.config;

import io.craton.hsm.cryptoki.DeviceSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * This node's settings for a protected cluster key file: the section {@code cluster.key-protection}.
 *
 * @param unsealPeers whether this node unseals other members without a passphrase or shares
 * @param shareLifetime how long a submitted share waits for the others
 */
public record KeyProtectionSettings(boolean unsealPeers, Duration shareLifetime, Tpm tpm, Optional<Pkcs11> pkcs11) {
    private static final int LAST_PCR = 23;
    private static final Duration DEVICE_TIMEOUT = Duration.ofSeconds(30);

    /**
     * @param tcti how tpm2-tools reach the TPM
     * @param pcrs the SHA-256 registers that must be unchanged
     * @param parent the handle of a persistent storage key; without it, a primary key is derived
     */
    public record Tpm(String tcti, List<Integer> pcrs, OptionalInt parent) {}

    /** @param key the label of an AES key */
    public record Pkcs11(DeviceSettings device, String key) {}

    static KeyProtectionSettings read(Section section) {
        KeyProtectionSettings settings = new KeyProtectionSettings(
                section.flag("unseal-peers", false),
                Duration.ofMinutes(section.integer("share-minutes", 1, 24 * 60, 30)),
                tpm(section.optionalSection("tpm")),
                section.has("pkcs11") ? Optional.of(pkcs11(section.section("pkcs11"))) : Optional.empty());
        section.refuseUnknownKeys();
        return settings;
    }

    private static Tpm tpm(Section section) {
        Tpm tpm = new Tpm(
                section.string("tcti", "a TCTI such as device:/dev/tpmrm0", "device:/dev/tpmrm0"),
                section.has("pcrs") ? section.integers("pcrs", 0, LAST_PCR) : List.of(),
                section.has("parent") ? parent(section) : OptionalInt.empty());
        section.refuseUnknownKeys();
        return tpm;
    }

    private static OptionalInt parent(Section section) {
        String expected = "a persistent handle such as \"0x81000001\"";
        String handle = section.string("parent", expected);
        if (handle.matches("0x81\\p{XDigit}{6}")) {
            return OptionalInt.of(Integer.parseUnsignedInt(handle.substring(2), 16));
        }
        if (!handle.isEmpty()) {
            section.refuse("parent", "expected " + expected);
        }
        return OptionalInt.empty();
    }

    private static Pkcs11 pkcs11(Section section) {
        Pkcs11 module = new Pkcs11(
                ConfiguredDevice.settings(section, DEVICE_TIMEOUT), section.string("key", "the label of an AES key"));
        section.refuseUnknownKeys();
        return module;
    }
}
