package io.craton.hsm.core.key;

import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;

/**
 * Some keys of a token, in the order of their oldest versions.
 *
 * @param token the label of the token
 * @param tokenObjects the number of objects in the whole token
 * @param isLocked whether the token cannot read its private objects, because nobody is logged in
 */
public record KeyPage(
        String token,
        List<Key> keys,
        ObjectHandle reached,
        boolean isLast,
        Optional<DeviceBinding> device,
        int tokenObjects,
        boolean isLocked)
        implements TokenPage {}
