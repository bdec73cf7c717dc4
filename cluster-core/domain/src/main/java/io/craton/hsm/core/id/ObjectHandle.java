package io.craton.hsm.core.id;

/**
 * An object handle: 64 bits, never 0, never reused within its slot, and equal on every node. The low bit distinguishes
 * the two kinds. A token object's handle contains the token's object counter. A session object's handle also contains
 * the counter of its session. The high bit, which no counter reaches, marks built-in objects, and session objects in
 * the wide form: once a session has used up its 24 bits, it gets ten more at the expense of the session's counter, of
 * which only the low 28 bits remain.
 */
public record ObjectHandle(long value) implements Comparable<ObjectHandle> {
    private static final int OBJECT_BITS = 24;
    private static final long MAX_SESSION_OBJECTS = (1L << OBJECT_BITS) - 1;
    private static final int WIDE_OBJECT_BITS = 34;
    private static final long WIDE_SESSIONS = 1L << (Long.SIZE - 2 - WIDE_OBJECT_BITS);

    /** The highest counter of a session object. */
    public static final long LAST_SESSION_OBJECT = (1L << WIDE_OBJECT_BITS) - 1;

    /** The {@code counter}-th token object (1-based) of a token. */
    public static ObjectHandle ofToken(long counter) {
        if (counter < 1 || counter > Long.MAX_VALUE >>> 1) {
            throw new IllegalArgumentException("object counter out of range: " + counter);
        }
        return new ObjectHandle(counter << 1);
    }

    /** The {@code counter}-th object (1-based) of {@code session}. */
    public static ObjectHandle ofSession(SessionHandle session, long counter) {
        if (counter < 1 || counter > LAST_SESSION_OBJECT) {
            throw new IllegalArgumentException("session object counter out of range: " + counter);
        }
        return counter <= MAX_SESSION_OBJECTS
                ? new ObjectHandle((session.counter() << OBJECT_BITS | counter) << 1 | 1)
                : new ObjectHandle(
                        Long.MIN_VALUE | ((session.counter() % WIDE_SESSIONS) << WIDE_OBJECT_BITS | counter) << 1 | 1);
    }

    /** The handle of a built-in object. Its number is the same in all versions. */
    public static ObjectHandle ofBuiltIn(int number) {
        return new ObjectHandle(Long.MIN_VALUE | (long) number << 1);
    }

    public boolean isBuiltIn() {
        return value < 0 && !isSessionObject();
    }

    public boolean isSessionObject() {
        return (value & 1) == 1;
    }

    /**
     * The session that owns this session object. Of those that the wide form can stand for, it is the nearest to {@code
     * near}, which is any session of the same application and token.
     */
    public SessionHandle owner(SessionHandle near) {
        if (value >= 0) {
            return SessionHandle.of(near.slot(), sessionCounter());
        }
        long first = Math.clamp(near.counter() - WIDE_SESSIONS / 2, 1, SessionHandle.MAX_COUNTER - WIDE_SESSIONS + 1);
        return SessionHandle.of(near.slot(), first + Math.floorMod(sessionCounter() - first, WIDE_SESSIONS));
    }

    private int objectBits() {
        return value < 0 ? WIDE_OBJECT_BITS : OBJECT_BITS;
    }

    private long sessionCounter() {
        return (value & Long.MAX_VALUE) >>> (objectBits() + 1);
    }

    /** Whether the value has the form of a handle. The object need not exist. */
    public boolean isWellFormed() {
        if (value == 0) {
            return false;
        }
        long counter = (value >>> 1) & ((1L << objectBits()) - 1);
        return !isSessionObject() || (value < 0 ? counter > MAX_SESSION_OBJECTS : sessionCounter() >= 1 && counter > 0);
    }

    @Override
    public int compareTo(ObjectHandle other) {
        return Long.compareUnsigned(value, other.value);
    }
}
