package io.craton.hsm.kms;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Collects the names for a list without pages, and reserves the request's memory for each. Not thread-safe.
 */
public final class ListedNames {
    /** For the objects that hold a name. */
    private static final int BYTES_PER_NAME = 32;

    /** Names often come nearly in order, which makes sorting them fast. */
    private final Set<String> names = new LinkedHashSet<>();

    private long bytes = KmsRequest.PAGE_BYTES;

    /** Reserves memory for the page of keys that is being read, or throws as {@link KmsRequest#reserveResult}. */
    public ListedNames() {
        KmsRequest.reserveResult(bytes);
    }

    /** Ignores a duplicate. Throws as {@link KmsRequest#reserveResult}. */
    public void add(String name) {
        add(name, 0);
    }

    /** As {@link #add(String)}, for a name that is listed with a description of this length. */
    public void add(String name, int detailBytes) {
        if (names.add(name)) {
            bytes += BYTES_PER_NAME + name.length() + detailBytes;
            KmsRequest.reserveResult(bytes);
        }
    }

    public Collection<String> all() {
        return Collections.unmodifiableCollection(names);
    }
}
