package io.craton.hsm.raft.replica;

import java.lang.reflect.Field;

/** Opens private fields of Ratis, for corrections that its API does not allow. */
final class RatisFields {
    private RatisFields() {}

    static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
