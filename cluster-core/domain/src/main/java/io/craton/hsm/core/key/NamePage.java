package io.craton.hsm.core.key;

import io.craton.hsm.core.catalog.HandleIndex;
import java.util.List;
import java.util.Optional;

/**
 * Some names of keys, or of what a folder of secrets contains. They are in no order, and can be repeated.
 *
 * @param names without the folder. That of a subfolder ends with a slash.
 * @param next where the next page begins; empty on the last
 */
public record NamePage(List<String> names, Optional<HandleIndex.Entry> next) {}
