package io.craton.hsm.crypto.selftest;

/**
 * The result of one known-answer test on one backend.
 *
 * @param source the publication that contains the test vector
 * @param micros the duration of the test
 */
public record SelfTestResult(String name, String source, boolean passed, long micros) {}
