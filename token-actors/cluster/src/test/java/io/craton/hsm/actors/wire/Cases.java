package io.craton.hsm.actors.wire;

import java.util.HashSet;
import java.util.Set;

/** Lists the cases of a sealed type. */
public final class Cases {
    private Cases() {}

    /** The records and enums that implement it, also through other sealed interfaces. */
    public static Set<Class<?>> of(Class<?> sealed) {
        Set<Class<?>> found = new HashSet<>();
        for (Class<?> permitted : sealed.getPermittedSubclasses()) {
            found.addAll(permitted.isSealed() ? of(permitted) : Set.of(permitted));
        }
        return found;
    }
}
