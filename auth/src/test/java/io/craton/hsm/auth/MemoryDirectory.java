package io.craton.hsm.auth;

import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.SignInRefusal.Reason;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A directory named corp that ignores the case of names, and accepts any password. */
public final class MemoryDirectory implements UserDirectory {
    public final TreeMap<String, Set<String>> groupsByName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    public boolean isDown;
    public int lookUps;

    public MemoryDirectory(Map<String, Set<String>> people) {
        groupsByName.putAll(people);
    }

    @Override
    public String provider() {
        return "corp";
    }

    @Override
    public Identification identify(NameAndPassword credentials) {
        return find(credentials.name());
    }

    @Override
    public Identification lookUp(String name) {
        lookUps++;
        return find(name);
    }

    private Identification find(String name) {
        Set<String> groups = groupsByName.get(name);
        if (isDown) {
            return Identification.refused(Reason.PROVIDER_UNAVAILABLE, "no answer");
        }
        return groups == null
                ? Identification.refused(Reason.UNKNOWN_NAME, "0 entries")
                : new Identification.Identified(
                        Identity.of(new OperatorId(provider(), groupsByName.floorKey(name)), groups));
    }
}
