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
        String label = aliases.containsKey(name)
                ? access.defaultToken(request, application).orElse(name)
                : name;
        try {
            return Optional.of(new Mount(name, engines(name, label), access.keys(request, application, label)));
        } catch (Refusal refusal) {
            if (refusal.is(Fault.SLOT_ID_INVALID)) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** The labels of the application's tokens, by the names of their mounts. */
    public Map<String, String> labels(KmsRequest request, Authenticated application) {
        Map<String, String> labels = new LinkedHashMap<>();
        List<String> granted = access.tokens(request, application);
        access.defaultToken(request, application)
                .ifPresent(label -> aliases.keySet().forEach(alias -> labels.put(alias, label)));
        granted.stream().filter(Mount::isPossible).forEach(label -> labels.put(label, label));
        return labels;
    }

    /** @param label of the token that is mounted under this name */
    public Engines engines(String name, String label) {
        return name.equals(label) ? Engines.BOTH : aliases.getOrDefault(name, Engines.BOTH);
    }

    /** Returns false if this node takes no further aliases, or if the name cannot be one for this application. */
    public synchronized boolean addAlias(KmsRequest request, Authenticated application, String name, Engines engines) {
        return takesAliases
                && aliases.size() < MAX_ALIASES
                && ALIAS.matcher(name).matches()
                && Mount.isPossible(name)
                && access.defaultToken(request, application).isPresent()
                && aliases.putIfAbsent(name, engines) == null;
    }

    /** Undoes {@link #addAlias}; other names stay. Returns false if this node takes no aliases. */
    public boolean removeAlias(String name) {
        if (takesAliases && !STANDARD_ALIASES.containsKey(name)) {
            aliases.remove(name);
        }
        return takesAliases;
    }
}
