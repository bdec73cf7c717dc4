package io.craton.hsm.core.tls;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The keys that the cluster has recorded for its nodes, and those that it has revoked ({@code docs/adr/0037}). It
 * decides whether a certificate of the nodes' CA speaks for a node. Addresses play no part. Immutable.
 *
 * @param keys oldest first. Each key occurs once, and each node has at most one that is not revoked
 */
public record MemberKeys(List<Key> keys) {
    public static final MemberKeys NONE = new MemberKeys(List.of());

    /**
     * Beyond this number, the oldest revoked key is forgotten. Its certificates stay refused as long as a later key of
     * its node is known. Seven nodes that renew every month reach the limit after six years.
     */
    public static final int MAX_KEYS = 512;

    /** The components are those of the {@link NodeCredential} with which the key was recorded. */
    public record Key(String node, String fingerprint, long issuedSeconds, boolean revoked) {
        private Key asRevoked() {
            return new Key(node, fingerprint, issuedSeconds, true);
        }
    }

    /** How a certificate relates to a node. */
    public enum Standing {
        /** It has the node's recorded key. */
        RECORDED,
        /**
         * It names the node, has an unknown key, and is not older than the recorded one: the node's first certificate,
         * or a renewed one. It must be accepted, because a node may be renewed while no majority is running.
         */
        NEW,
        /** Its key was replaced, or its node was removed. */
        REVOKED,
        /** It does not name the node, or has the key of another one. */
        FOREIGN
    }

    public MemberKeys {
        keys = List.copyOf(keys);
    }

    public Standing standing(String node, NodeCredential shown) {
        if (!shown.names().contains(node)) {
            return Standing.FOREIGN;
        }
        boolean isOutdated = false;
        for (Key key : keys.reversed()) {
            boolean isOfNode = key.node().equals(node);
            if (key.fingerprint().equals(shown.key())) {
                return key.revoked() ? Standing.REVOKED : isOfNode ? Standing.RECORDED : Standing.FOREIGN;
            }
            isOutdated |= isOfNode && key.issuedSeconds() > shown.issuedSeconds();
        }
        return isOutdated ? Standing.REVOKED : Standing.NEW;
    }

    /** Whether the holder of the certificate may speak for {@code node}. The caller checks that this is a member. */
    public boolean accepts(String node, NodeCredential shown) {
        return switch (standing(node, shown)) {
            case RECORDED, NEW -> true;
            case REVOKED, FOREIGN -> false;
        };
    }

    /** Why the certificate is not accepted for {@code node}, and what to do; empty if it is accepted. */
    public Optional<String> objection(String node, NodeCredential shown) {
        return switch (standing(node, shown)) {
            case RECORDED, NEW -> Optional.empty();
            case REVOKED ->
                Optional.of("the cluster has revoked the key in the certificate of " + node
                        + ", because it was replaced or the node was removed; give the node a new key"
                        + " with 'craton-hsm certificate renew " + node + "'");
            case FOREIGN ->
                Optional.of("the certificate is not that of " + node + ": it needs the subject alternative name " + node
                        + " and a key that no other node has");
        };
    }

    public boolean isRevoked(String fingerprint) {
        return keys.stream().anyMatch(key -> key.revoked() && key.fingerprint().equals(fingerprint));
    }

    /** The key that is recorded for the node and not revoked. */
    public Optional<Key> of(String node) {
        return keys.stream()
                .filter(key -> key.node().equals(node) && !key.revoked())
                .findFirst();
    }

    /** Records a {@linkplain Standing#NEW new} key, and revokes its predecessor. Ignores any other key. */
    public MemberKeys recording(String node, NodeCredential shown) {
        if (standing(node, shown) != Standing.NEW) {
            return this;
        }
        List<Key> next = new ArrayList<>(revoking(node).keys());
        next.add(new Key(node, shown.key(), shown.issuedSeconds(), false));
        if (next.size() > MAX_KEYS) {
            next.remove(next.stream().filter(Key::revoked).findFirst().orElse(next.getFirst()));
        }
        return new MemberKeys(next);
    }

    /** Revokes the key of a node. */
    public MemberKeys revoking(String node) {
        return new MemberKeys(keys.stream()
                .map(key -> key.node().equals(node) ? key.asRevoked() : key)
                .toList());
    }
}
