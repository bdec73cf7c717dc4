package io.craton.hsm.ops.cli.command;

import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.Profile;
import io.craton.hsm.ops.cli.client.Profiles;
import io.craton.hsm.ops.program.CliException;
import java.util.List;

/** The options that every command accepts. */
public interface GlobalOptions {
    OutputFormat output();

    Profiles profiles();

    /** The selected profile. It need not exist. */
    Profile profile() throws CliException;

    /** The names of the environment variables that take precedence over the current profile. */
    List<String> overridingVariables();

    /** The settings from the command line, the environment and the selected profile, which must exist. */
    default ConnectionSettings connection() throws CliException {
        return connection(profiles().existing(profile().name()));
    }

    /** As {@link #connection()}, for a profile that may be new. */
    ConnectionSettings connection(Profile saved) throws CliException;
}
