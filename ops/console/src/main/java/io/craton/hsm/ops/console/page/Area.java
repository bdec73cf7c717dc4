package io.craton.hsm.ops.console.page;

/** A part of the console with its own pages and forms. {@code Areas} lists them all. */
public interface Area {
    /** Registers the area's pages and form handlers. Called once. */
    void addTo(Routes routes);
}
