package io.craton.hsm.ops.console;

/** A part of the console with its own pages and forms. {@link Areas} lists them all. */
interface Area {
    /** Registers the area's pages and form handlers. Called once. */
    void addTo(Routes routes);
}
