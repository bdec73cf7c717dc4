package io.craton.hsm.core.usage;

import io.craton.hsm.core.id.ObjectHandle;

/** Everything that a token knows about the creation and use of one object. */
public record KeyStatistics(ObjectHandle key, KeyTotals totals, RecentKeyUse history) {}
