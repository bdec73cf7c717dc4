package io.craton.hsm.kms.vault;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.vault.Mount.Engines;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;

/**
 * Finds the mount that a path names. Besides the labels of tokens there are aliases, such as {@code transit}, for one
 * engine of an application's only token. Thread-safe.
 */
public final class Mounts {
    static final int MAX_ALIASES = 256;

    private static final Map<String, Engines> STANDARD_ALIASES =
            Map.of("transit", Engines.TRANSIT, "secret", Engines.KV);
    private static final Pattern ALIAS = Pattern.compile("[\\w-][\\w.-]{0,63}");

    /** @param label of the token */
    public record Listed(String label, Engines engines) {}

    private final KmsAccess access;
    private final boolean takesAliases;
    private final Map<String, Engines> aliases = new ConcurrentSkipListMap<>(STANDARD_ALIASES);

    /** @param takesAliases whether clients can add aliases. They are only in memory, so a cluster cannot have them */
    public Mounts(KmsAccess access, boolean takesAliases) {
        this.access = access;
        this.takesAliases = takesAliases;
    }

    /**
     * Empty if there is no such token, or if it is not granted.
     *
     * @throws Refusal as {@link KmsAccess#keys} for any other reason
     */
    public Optional<Mount> find(KmsRequest request, Authenticated application, String name) {
        Engines aliased = aliases.get(name);
        String label = aliased == null
                ? name
                : access.defaultToken(request, application).orElse(name);
        Engines engines = aliased == null || label.equals(name) ? Engines.BOTH : aliased;
        try {
            return Optional.of(new Mount(name, engines, access.keys(request, application, label)));
        } catch (Refusal refusal) {
            if (refusal.is(Fault.SLOT_ID_INVALID)) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** The application's mounts, by their names. */
    public Map<String, Listed> list(KmsRequest request, Authenticated application) {
        Map<String, Listed> mounts = new LinkedHashMap<>();
        List<String> granted = access.tokens(request, application);
        access.defaultToken(request, application)
                .ifPresent(label -> aliases.forEach((alias, engines) -> mounts.put(alias, new Listed(label, engines))));
        granted.stream().filter(Mount::isPossible).forEach(label -> mounts.put(label, new Listed(label, Engines.BOTH)));
        return mounts;
    }

    /** Returns false if this node takes no further aliases, or if the name cannot be one for this application. */
    public boolean addAlias(KmsRequest request, Authenticated application, String name, Engines engines) {
        return takesAliases
                && ALIAS.matcher(name).matches()
                && Mount.isPossible(name)
                && access.defaultToken(request, application).isPresent()
                && add(name, engines);
    }

    private synchronized boolean add(String name, Engines engines) {
        return aliases.size() < MAX_ALIASES && aliases.putIfAbsent(name, engines) == null;
    }

    /** Undoes {@link #addAlias}; other names stay. */
    public void removeAlias(String name) {
        if (!STANDARD_ALIASES.containsKey(name)) {
            aliases.remove(name);
        }
    }
}
