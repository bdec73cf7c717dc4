package io.craton.hsm.core.object.rules;

/** Whether an attribute of an object can be read (PKCS#11 3.2, section 5.7.5). */
public enum ReadStatus {
    /** A public value, which {@link ObjectRules#value} returns. */
    VALUE,
    /** Key material that may leave the token. A component that the key was created without is still absent. */
    MATERIAL,
    /** Key material that must not leave the token. */
    SENSITIVE,
    /** The object has no such attribute. */
    ABSENT
}
