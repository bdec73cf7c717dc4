package io.craton.hsm.ops.cli.command;

import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.SavedSignIn;
import java.nio.file.Path;

/** The options that every command accepts. */
public interface GlobalOptions {
    OutputFormat output();

    /** The file with the connection settings. It need not exist. */
    Path configFile();

    /** The sign-in token is stored next to the settings file. */
    default SavedSignIn savedSignIn() {
        return new SavedSignIn(configFile().toAbsolutePath().resolveSibling("admin.token"));
    }

    /** The settings from the command line, the environment and the file. */
    ConnectionSettings connection() throws CliException;
}
