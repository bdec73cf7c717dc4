package io.craton.hsm.actors.view;

import io.craton.hsm.core.rotation.KeyVersion;
import io.craton.hsm.core.rotation.RotationRefusal;
import java.util.Optional;

/**
 * A scheduled rotation  whose time has come.
 *
 * @param label empty while nobody is logged in
 * @param obstacle why it cannot be carried out now, as far as that is known without an attempt
 */
public record DueRotation(KeyVersion version, String label, Optional<RotationRefusal> obstacle) {}
