package io.craton.hsm.core.access;

import java.util.Locale;

/** An operation that a {@link Grant} permits. The names are persisted in the text of grants, and never change. */
public enum Right {
    /** Every cryptographic operation that the attributes of the key allow. */
    USE,
    /** Generate, import, unwrap, derive and copy token objects. */
    CREATE,
    /** Destroy token objects. Together with {@link #CREATE}, also change their attributes. */
    DESTROY,
    /** Log in as security officer, initialise the token and set its PINs. It applies to the whole token. */
    SO;

    /** The name in the text of a grant. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException with a message for the operator */
    public static Right parse(String text) {
        for (Right right : values()) {
            if (right.text().equals(text)) {
                return right;
            }
        }
        throw new IllegalArgumentException("unknown operation \"" + text + "\": expected use, create, destroy or so");
    }
}
