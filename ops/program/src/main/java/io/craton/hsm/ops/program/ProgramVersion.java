package io.craton.hsm.ops.program;

import picocli.CommandLine;

/** The version of the product, and the output of {@code --version}. */
public final class ProgramVersion implements CommandLine.IVersionProvider {
    /** The version in the jar's manifest, or "development" outside a jar. */
    public static String number() {
        String version = ProgramVersion.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    @Override
    public String[] getVersion() {
        return new String[] {"Craton HSM " + number(), "Java " + Runtime.version()};
    }
}
