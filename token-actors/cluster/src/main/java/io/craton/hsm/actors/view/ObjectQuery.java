package io.craton.hsm.actors.view;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;

/**
 * A filter and page position for listing objects.
 *
 * @param wanted attribute values that must all match
 * @param labelPart text that the label must contain, ignoring case; empty for any label
 * @param after the last object of the previous page
 */
public record ObjectQuery(Attributes wanted, String labelPart, ObjectHandle after, int limit) {}
