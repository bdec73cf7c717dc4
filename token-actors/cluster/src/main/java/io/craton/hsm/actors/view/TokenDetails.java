package io.craton.hsm.actors.view;

import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.limit.LimitWarnings;
import java.util.List;
import java.util.Optional;

/**
 * A {@link TokenDescription} with the number of keys, the state of the PINs and warnings about limits.
 *
 * @param keys the secret and private keys among the token's objects
 * @param deleted all else then describes an empty slot
 */
public record TokenDetails(
        TokenDescription description,
        int keys,
        PinStatus userPin,
        PinStatus soPin,
        LimitWarnings limits,
        List<PreviousVersionUse> previousVersions,
        boolean isUnattended,
        List<ApplicationPinStatus> applicationPins,
        Optional<DeletedToken> deleted) {
    public TokenDetails {
        applicationPins = List.copyOf(applicationPins);
    }

    /** @param triesLeft 0 if the PIN is locked or revoked */
    public record ApplicationPinStatus(
            OwnerId owner, String application, boolean isRevoked, int failures, int triesLeft) {}

    /**
     * @param triesLeft the failed attempts after which the PIN is locked for everyone
     * @param owners those with failed attempts since their last success
     */
    public record PinStatus(int triesLeft, List<OwnerStatus> owners) {
        public PinStatus {
            owners = List.copyOf(owners);
        }
    }

    /** @param delayMillis the time until the owner's next attempt is checked */
    public record OwnerStatus(OwnerId owner, int failures, int triesLeft, long delayMillis) {}
}
