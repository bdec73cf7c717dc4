package io.craton.hsm.actors.device;

import java.util.Set;

/**
 * How a device compares with the ledgers of its tokens.
 *
 * @param keys those that token objects refer to
 * @param pending keys that are being created, and session keys
 * @param undestroyed destroyed keys whose removal some instance of the device has not confirmed
 * @param unknown labels of the cluster's form that no ledger has; these keys are never destroyed
 * @param missing labels of keys that an instance lacks and that could not be refilled
 * @param lost those of the missing keys that no other instance has
 * @param isComplete whether every instance was compared
 */
public record DeviceReport(
        int keys,
        int pending,
        int undestroyed,
        Set<String> unknown,
        Set<String> missing,
        Set<String> lost,
        int refilled,
        boolean isComplete) {}
