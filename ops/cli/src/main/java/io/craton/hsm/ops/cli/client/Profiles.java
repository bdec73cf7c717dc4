package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The profiles that belong to a settings file. {@code admin.conf} itself is the profile "default", the others are
 * {@code admin.profiles/NAME.conf}, and {@code admin.profiles/current} names the one that commands use. Every change
 * replaces one file atomically, so concurrent commands need no lock.
 */
public final class Profiles {
    public static final String DEFAULT = "default";

    private static final int MAX_NAME_LENGTH = 64;

    private final Profile defaultProfile;
    private final Path directory;
    private final Path currentFile;

    public Profiles(Path settingsFile) {
        defaultProfile = new Profile(DEFAULT, settingsFile);
        directory = defaultProfile.sibling(".profiles");
        currentFile = directory.resolve("current");
    }

    /** The profile need not exist. */
    public Profile named(String name) throws CliException {
        if (name.length() > MAX_NAME_LENGTH || !name.matches("[A-Za-z0-9][A-Za-z0-9._@-]*")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "invalid profile name: use 1 to " + MAX_NAME_LENGTH
                            + " letters, digits and . _ @ -, starting with a letter or digit");
        }
        return name.equals(DEFAULT) ? defaultProfile : new Profile(name, directory.resolve(name + Profile.EXTENSION));
    }

    /** Refuses a profile that was never saved. Only "default" needs no file. */
    public Profile existing(String name) throws CliException {
        Profile profile = named(name);
        if (profile.exists() || name.equals(DEFAULT)) {
            return profile;
        }
        List<Profile> saved = list();
        throw new CliException(
                ExitCode.USAGE,
                "no profile '" + name + "' in " + directory + ". "
                        + (saved.isEmpty()
                                ? "The profiles of 'craton-hsm setup' need sudo."
                                : "Your profiles: " + names(saved) + ".")
                        + " To create one, see 'craton-admin login --help'.");
    }

    /** The profile that {@link #use} has chosen, even if it has been deleted: another one could be another cluster. */
    public Profile current() throws CliException {
        if (!Files.exists(directory)) {
            return defaultProfile;
        }
        try {
            return named(TextInput.read(currentFile, MAX_NAME_LENGTH + 1).strip());
        } catch (NoSuchFileException e) {
            return defaultProfile;
        } catch (IOException e) {
            throw unreadable(currentFile, e);
        }
    }

    public void use(String name) throws CliException, IOException {
        PrivateFile.replace(currentFile, (existing(name).name() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** The saved profiles: "default", and then the others by name. */
    public List<Profile> list() throws CliException {
        try (Stream<Path> files = Files.exists(directory) ? Files.list(directory) : Stream.empty()) {
            Stream<Profile> others = files.filter(file -> file.toString().endsWith(Profile.EXTENSION))
                    .sorted()
                    .map(file -> new Profile(Profile.stem(file), file));
            return Stream.concat(Stream.of(defaultProfile).filter(Profile::exists), others)
                    .toList();
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    /** For messages. */
    public static String names(List<Profile> profiles) {
        return profiles.stream().map(Profile::name).collect(Collectors.joining(", "));
    }

    private static CliException unreadable(Path file, IOException cause) {
        return new CliException(ExitCode.USAGE, file + " cannot be read: " + FileErrors.reason(cause));
    }
}
