package io.craton.hsm.actors.view;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;

/** An object with the attributes that lists show. */
public record ObjectSummary(ObjectHandle object, Attributes attributes) {}
