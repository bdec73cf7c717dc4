package io.craton.hsm.ops.keyring;

import io.craton.hsm.crypto.seal.KeyDevice;
import io.craton.hsm.ops.config.KeyProtectionSettings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Seals a key to this machine's TPM 2.0 and, if configured, to the values of its PCRs. Nothing is stored in the TPM. The
 * key crosses the bus to the TPM only in an encrypted session. Thread-safe.
 *
 * <p>A blob is version (1) | parent handle, or 0 for the derived primary key (4) | bit mask of the PCRs (4) | length of
 * the public area (2) | public area | private area. Old blobs therefore open after a change of the configuration.
 */
final class TpmDevice implements KeyDevice {
    private static final int VERSION = 1;
    private static final int DERIVED_PARENT = 0;

    /** Dictionary attack protection would lock the object after a few power cuts, and there is no password to guess. */
    private static final String ATTRIBUTES = "fixedtpm|fixedparent|noda";

    private static final String PUBLIC = "sealed.pub";
    private static final String PRIVATE = "sealed.priv";
    private static final String SESSION = "session.ctx";

    private final KeyProtectionSettings.Tpm settings;

    TpmDevice(KeyProtectionSettings.Tpm settings) {
        this.settings = settings;
    }

    @Override
    public synchronized byte[] wrap(byte[] key) throws IOException {
        int handle = settings.parent().orElse(DERIVED_PARENT);
        int pcrs = settings.pcrs().stream().mapToInt(pcr -> 1 << pcr).reduce(0, (mask, bit) -> mask | bit);
        try (TpmTools tools = TpmTools.start(settings.tcti())) {
            String parent = parent(tools, handle);
            List<String> create = new ArrayList<>(List.of("create", "-Q", "-i", "-", "-C", parent));
            create.addAll(List.of("-u", PUBLIC, "-r", PRIVATE));
            if (pcrs == 0) {
                create.addAll(List.of("-a", ATTRIBUTES + "|userwithauth"));
            } else {
                tools.run("createpolicy", "-Q", "--policy-pcr", "-l", selection(pcrs), "-L", "policy");
                create.addAll(List.of("-a", ATTRIBUTES, "-L", "policy"));
            }
            var _ = encrypted(tools, parent, create, key);

            ByteArrayOutputStream blob = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(blob);
            byte[] publicArea = tools.read(PUBLIC);
            out.writeByte(VERSION);
            out.writeInt(handle);
            out.writeInt(pcrs);
            out.writeShort(publicArea.length);
            out.write(publicArea);
            out.write(tools.read(PRIVATE));
            return blob.toByteArray();
        }
    }

    @Override
    public synchronized byte[] unwrap(byte[] blob) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(blob));
        if (blob.length < 1 + 2 * Integer.BYTES + Short.BYTES || in.readByte() != VERSION) {
            throw new IOException("the key was not sealed by a TPM");
        }
        int handle = in.readInt();
        int pcrs = in.readInt();
        try (TpmTools tools = TpmTools.start(settings.tcti())) {
            tools.write(PUBLIC, in.readNBytes(in.readUnsignedShort()));
            tools.write(PRIVATE, in.readAllBytes());
            String parent = parent(tools, handle);
            try {
                tools.run("load", "-Q", "-C", parent, "-u", PUBLIC, "-r", PRIVATE, "-c", "sealed.ctx");
            } catch (IOException e) {
                throw new IOException(
                        "the key was sealed by another TPM, or the TPM was cleared: " + e.getMessage(), e);
            }
            return unseal(tools, parent, pcrs);
        }
    }

    private static byte[] unseal(TpmTools tools, String parent, int pcrs) throws IOException {
        if (pcrs == 0) {
            return encrypted(tools, parent, List.of("unseal", "-c", "sealed.ctx"), new byte[0]);
        }
        try {
            List<String> unseal = List.of("unseal", "-c", "sealed.ctx", "-p", "pcr:" + selection(pcrs));
            return encrypted(tools, parent, unseal, new byte[0]);
        } catch (IOException e) {
            throw new IOException("the PCRs " + selection(pcrs) + " may have changed: " + e.getMessage(), e);
        }
    }

    /** The TPM derives the same primary key each time, until it is cleared. */
    private static String parent(TpmTools tools, int handle) throws IOException {
        if (handle != DERIVED_PARENT) {
            return "0x" + Integer.toHexString(handle);
        }
        tools.run("createprimary", "-Q", "-C", "o", "-g", "sha256", "-G", "ecc256:aes128cfb", "-c", "primary.ctx");
        return "primary.ctx";
    }

    /** Runs a command in a session whose key is agreed with {@code parent}, and returns its output. */
    private static byte[] encrypted(TpmTools tools, String parent, List<String> command, byte[] input)
            throws IOException {
        tools.run("startauthsession", "-Q", "--hmac-session", "-c", parent, "-S", SESSION);
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of("-S", SESSION));
        try {
            return tools.exchange(arguments, input);
        } finally {
            tools.flush(SESSION);
        }
    }

    private static String selection(int pcrs) {
        return IntStream.range(0, Integer.SIZE)
                .filter(pcr -> (pcrs >>> pcr & 1) == 1)
                .mapToObj(String::valueOf)
                .collect(Collectors.joining(",", "sha256:", ""));
    }
}
