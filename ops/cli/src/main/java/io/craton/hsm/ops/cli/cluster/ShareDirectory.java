package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Utf8;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A directory with a set of shares in plain text: {@code share-N.txt} for each, and their public description. */
record ShareDirectory(Path path) {
    private static final int MAX_DESCRIPTION_CHARS = 64 * 1024;

    private Path description() {
        return path.resolve("set.txt");
    }

    private Path share(int number) {
        return path.resolve("share-" + number + ".txt");
    }

    boolean exists() {
        return Files.exists(description());
    }

    /** Generates the shares, and syncs them to disk. The description comes last, so a set is complete or absent. */
    void create(int threshold, int count) throws CliException {
        try (ShareSet.Split split = ShareSet.split(threshold, count, NewShares.random()::nextBytes)) {
            Files.createDirectories(
                    path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            for (int number = 1; number <= ShareSet.MAX_SHARES; number++) {
                if (Files.exists(share(number))) {
                    throw new CliException(ExitCode.USAGE, share(number) + " already exists; use an empty directory");
                }
            }
            for (Share share : split.shares()) {
                write(share);
            }
            PrivateFile.replace(
                    description(), (split.set().encoded().toHex() + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot write to " + path + ": " + FileErrors.reason(e));
        }
    }

    private void write(Share share) throws IOException {
        byte[] text = share.text();
        byte[] line = Arrays.copyOf(text, text.length + 1);
        try {
            line[text.length] = '\n';
            PrivateFile.replace(share(share.number()), line);
        } finally {
            Arrays.fill(text, (byte) 0);
            Arrays.fill(line, (byte) 0);
        }
    }

    ShareSet set() throws CliException {
        try {
            return ShareSet.decode(Octets.ofHex(
                    TextInput.read(description(), MAX_DESCRIPTION_CHARS).strip()));
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, description() + " is not the description of a set of shares");
        }
    }

    /** Reads every share back from its file, so that the node checks them all before it uses them. */
    Pin shares() throws CliException {
        ShareSet set = set();
        List<Share> shares = new ArrayList<>();
        try {
            for (int number = 1; number <= set.count(); number++) {
                shares.add(read(share(number)));
            }
            return NewShares.joined(shares);
        } finally {
            shares.forEach(Share::close);
        }
    }

    private static Share read(Path file) throws CliException {
        byte[] text = {};
        try {
            text = Utf8.encodeAndWipe(TextInput.readSecret(file, Share.MAX_TEXT_BYTES));
            return Share.parse(text);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot read " + FileErrors.describe(e));
        } catch (InvalidShareException e) {
            throw new CliException(ExitCode.USAGE, file + ": " + e.getMessage());
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }
}
