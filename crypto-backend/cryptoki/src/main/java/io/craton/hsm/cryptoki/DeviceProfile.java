package io.craton.hsm.cryptoki;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the module of a vendor differs from the standard. The helper process makes up for the differences, so its clients
 * use standard PKCS#11. See docs/reference/devices.md.
 */
public enum DeviceProfile {
    GENERIC(4, Cryptoki.CKM_AES_KEY_WRAP_KWP),
    SOFTHSM(8, Cryptoki.CKM_AES_KEY_WRAP_PAD, Quirk.UNSAFE_OBJECT_INDEX),
    LUNA(16, 0x8000_0171L),
    NSHIELD(16, Cryptoki.CKM_AES_KEY_WRAP_KWP, Quirk.ASSUMES_SINGLE_PROCESS),
    UTIMACO(16, Cryptoki.CKM_AES_KEY_WRAP_KWP),
    CLOUDHSM(16, 0x8000_216fL, Quirk.NONSTANDARD_GCM, Quirk.ONLY_PRIVATE_OBJECTS),
    YUBIHSM2(2, Cryptoki.CKM_AES_KEY_WRAP_KWP, Quirk.ASSIGNS_IDS),
    TPM2(2, Cryptoki.CKM_AES_KEY_WRAP_KWP, Quirk.KEEPS_KEYS_LOADED, Quirk.NO_AES_GENERATION),
    NXP_HSE(
            4,
            Cryptoki.CKM_AES_KEY_WRAP_KWP,
            Quirk.NONSTANDARD_GCM,
            Quirk.ID_SELECTS_SLOT,
            Quirk.PAIR_IS_ONE_OBJECT,
            Quirk.INCOMPLETE_MECHANISM_LIST,
            Quirk.LENGTH_IN_BITS,
            Quirk.SAVES_WHEN_FINALISED),
    CRATON(16, Cryptoki.CKM_AES_KEY_WRAP_KWP);

    enum Quirk {
        /** Concurrent calls can lose or duplicate a new object, so changes run alone and searches take turns. */
        UNSAFE_OBJECT_INDEX,
        /** Used keys stay in the device's small memory until C_Finalize. When that is full, calls fail without a reason. */
        KEEPS_KEYS_LOADED,
        /** CKM_AES_KEY_GEN is listed, but not implemented. */
        NO_AES_GENERATION,
        /** The module does not see new keys of other processes, unless a variable tells it to. */
        ASSUMES_SINGLE_PROCESS,
        /** CKA_PRIVATE must be true, also for public keys. */
        ONLY_PRIVATE_OBJECTS,
        /** AES-GCM does not take the caller's IV or associated data, so it is not offered. */
        NONSTANDARD_GCM,
        /** CKA_ID is the device's number of the object, so new keys leave it out. */
        ASSIGNS_IDS,
        /** CKA_ID must name one of the {@link KeySlots}. */
        ID_SELECTS_SLOT,
        /** The private key also has the attributes of the public key. */
        PAIR_IS_ONE_OBJECT,
        /** Key generation is not listed, and C_GetMechanismInfo fails for most of the listed mechanisms. */
        INCOMPLETE_MECHANISM_LIST,
        /** C_GenerateKey reads CKA_VALUE_BITS. */
        LENGTH_IN_BITS,
        /** Only C_Finalize writes the index of the keys, so it follows every change. */
        SAVES_WHEN_FINALISED
    }

    private final int sessions;
    private final long keyWrap;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Quirk> quirks;

    /** @param keyWrap the module's number for AES key wrap with padding (RFC 5649) */
    DeviceProfile(int sessions, long keyWrap, Quirk... quirks) {
        this.sessions = sessions;
        this.keyWrap = keyWrap;
        this.quirks = List.of(quirks);
    }

    public static Optional<DeviceProfile> named(String word) {
        return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst();
    }

    /** The name in configuration files. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the profile is for hardware with which it has never been run. */
    public boolean isExperimental() {
        return !List.of(GENERIC, SOFTHSM, CRATON).contains(this);
    }

    /** The default number of sessions. */
    public int sessions() {
        return sessions;
    }

    boolean has(Quirk quirk) {
        return quirks.contains(quirk);
    }

    Map<String, String> environment() {
        return has(Quirk.ASSUMES_SINGLE_PROCESS) ? Map.of("CKNFAST_ASSUME_SINGLE_PROCESS", "0") : Map.of();
    }

    boolean hides(long mechanism) {
        return (mechanism == Cryptoki.CKM_AES_GCM && has(Quirk.NONSTANDARD_GCM))
                || (mechanism == Cryptoki.CKM_AES_KEY_GEN && has(Quirk.NO_AES_GENERATION));
    }

    /** The module's number for a standard mechanism. */
    long number(long mechanism) {
        return mechanism == Cryptoki.CKM_AES_KEY_WRAP_KWP ? keyWrap : mechanism;
    }
}
