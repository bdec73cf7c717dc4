package io.craton.hsm.auth;

import io.craton.hsm.auth.Credentials.NameAndPassword;

/** A provider that can also look up a user without their credentials. Thread-safe. */
public interface UserDirectory extends Authenticator<NameAndPassword> {
    /** What {@link #identify} would answer to the right password, as far as the directory shows that. */
    Identification lookUp(String name);
}
