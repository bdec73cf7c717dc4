package io.craton.hsm.core;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A PKCS#11 module in front of a SoftHSM2 store that fails on demand, and can imitate the limits of NXP's module. */
public record TestModule(SoftHsm store, Path module) {
    /** The imitation's key catalog, in the form of the setting {@code key-slots}. */
    public static final List<String> NXP_KEY_SLOTS = List.of("aes:1:0-19", "ec:2:0-19", "rsa:3:0-19", "hmac:4:0-19");

    public enum Fault {
        CRASH,
        /** Crashes when SoftHSM2 has executed the call. */
        CRASH_AFTER,
        /** Returns CKR_DEVICE_ERROR when SoftHSM2 has executed the call. */
        DEVICE_ERROR,
        /** Overrides the template of C_GenerateKey. */
        MAKE_EXTRACTABLE,
        /** Blocks this call and all others until {@link TestModule#release}. */
        HANG
    }

    public static TestModule faulty(SoftHsm store) {
        return build(store, false);
    }

    public static TestModule nxp(SoftHsm store) {
        return build(store, true);
    }

    private static TestModule build(SoftHsm store, boolean isNxp) {
        Path module = store.directory().resolve(isNxp ? "nxp.so" : "faulty.so");
        Shell.run(
                "gcc",
                "-shared",
                "-fPIC",
                "-Wall",
                "-Werror",
                "-DIS_NXP=" + (isNxp ? 1 : 0),
                "-DSOFTHSM=\"" + SoftHsm.MODULE + '"',
                "-DPIN=\"" + SoftHsm.PIN + '"',
                "-DDIRECTORY=\"" + store.directory() + '"',
                "-o",
                module.toString(),
                Repository.resolve("cluster-core/domain/src/test/native/test_module.c")
                        .toString());
        return new TestModule(store, module);
    }

    public Map<String, String> environment() {
        return store.environment();
    }

    /** Applies to the next call of a function, such as {@code C_Sign}, in any process. */
    public void once(String function, Fault fault) {
        if (fault == Fault.HANG) {
            set("hold", true);
        }
        set(function + "." + fault, true);
    }

    /** Whether a fault still waits for a call of the function. */
    public boolean isPending(String function) {
        return Stream.of(Fault.values())
                .anyMatch(fault -> Files.exists(store.directory().resolve(function + "." + fault)));
    }

    public void release() {
        set("hold", false);
    }

    /** Calls fail with CKR_DEVICE_REMOVED, until the module is initialised after {@link #plugIn}. */
    public void unplug() {
        set("unplugged", true);
    }

    public void plugIn() {
        set("unplugged", false);
    }

    private void set(String file, boolean exists) {
        try {
            if (exists) {
                Files.writeString(store.directory().resolve(file), "");
            } else {
                Files.deleteIfExists(store.directory().resolve(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
