package io.craton.hsm.ops.cli.command;

/** The output format of a command. */
public enum OutputFormat {
    /** Human-readable; the columns may change between versions. */
    table,
    /** The API response, unchanged. */
    json,
    /** The API response as YAML. */
    yaml
}
