package io.craton.hsm.ops.config;

import java.time.Duration;

/**
 * This node's settings for a protected cluster key file: the section {@code cluster.key-protection}.
 *
 * @param unsealPeers whether this node unseals other members without a passphrase or shares
 * @param shareLifetime how long a submitted share waits for the others
 */
public record KeyProtectionSettings(boolean unsealPeers, Duration shareLifetime) {
    static KeyProtectionSettings read(Section section) {
        KeyProtectionSettings settings = new KeyProtectionSettings(
                section.flag("unseal-peers", false),
                Duration.ofMinutes(section.integer("share-minutes", 1, 24 * 60, 30)));
        section.refuseUnknownKeys();
        return settings;
    }
}
