package io.craton.hsm.core.key;

/**
 * How a version is added to a key.
 *
 * @param ifVersion the number that the current version must have, so that only the first of several requests counts
 * @param overlapMillis how long the previous version stays active
 */
public record VersionTerms(int ifVersion, long overlapMillis, Staging staging) {}
