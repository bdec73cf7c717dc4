package io.craton.hsm.crypto.memory;

import io.craton.hsm.core.secret.Secret;

/** Requests secret memory when locking is impossible, before and after unlocked memory is allowed. */
final class UnlockedProbe {
    private UnlockedProbe() {}

    @SuppressWarnings("SystemOut")
    public static void main(String[] arguments) {
        try {
            SecretMemory.ofProcess();
        } catch (SecretMemoryException e) {
            System.out.println("refused: " + e.getMessage());
        }
        SecretMemory.allowUnlocked();
        try (Secret secret = SecretMemory.ofProcess().take(new byte[32])) {
            System.out.println("held " + secret.length() + " bytes");
        }
    }
}
