package io.craton.hsm.raft;

import java.lang.reflect.Field;

/** Opens private fields of Ratis, for corrections that its API does not allow. */
public final class RatisFields {
    private RatisFields() {}

    /** The accessible field {@code name} that the class of {@code owner} itself declares. */
    public static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
