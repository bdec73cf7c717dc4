package io.craton.hsm.core.application;

import io.craton.hsm.core.access.Right;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The table of KMIP products: their deviations from the standard, and the rights and files that they need. A
 * profile gives no access; only grants do. The names are persisted.
 */
@SuppressWarnings("ImmutableEnumChecker")
public enum ClientProfile {
    /** The profile of applications that were given none. */
    NONE("no product", Access.USES_KEYS, ClientKey.EC, pem()),
    KMIP("any KMIP client", Access.EVERYTHING, ClientKey.RSA, pem()),
    PYKMIP(
            "PyKMIP",
            Access.EVERYTHING,
            ClientKey.EC,
            pem(settings("pykmip.conf")),
            Quirk.READS_FEW_ATTRIBUTES,
            Quirk.READS_NO_WRAPPED_BYTES,
            Quirk.SENDS_DEFAULT_NAMES),
    VSPHERE("VMware vSphere", Access.FETCHES_KEYS, ClientKey.RSA, pem(), Quirk.OMITS_ACTIVATE),
    SYNOLOGY("Synology DSM", Access.FETCHES_KEYS, ClientKey.RSA, pem()),
    VEEAM(
            "Veeam Backup & Replication",
            Access.FETCHES_KEYS,
            ClientKey.RSA,
            pem(new ClientFile("client.pfx", Content.PKCS12)),
            Quirk.OMITS_REVOKE),
    VAST("VAST Data", Access.FETCHES_WRAPPED_KEYS, ClientKey.RSA, pem()),
    FORTIGATE("FortiGate", Access.FETCHES_KEYS, ClientKey.RSA, pem(), Quirk.OMITS_REVOKE),
    MYSQL(
            "MySQL Enterprise",
            Access.FETCHES_KEYS,
            ClientKey.RSA,
            List.of(
                    new ClientFile("ssl/cert.pem", Content.CERTIFICATE),
                    new ClientFile("ssl/key.pem", Content.KEY),
                    new ClientFile("ssl/CA.pem", Content.AUTHORITIES),
                    settings("okvclient.ora"))),
    PERCONA("Percona's databases", Access.FETCHES_KEYS, ClientKey.EC, pem(combined())),
    MONGODB("MongoDB client-side encryption", Access.FETCHES_KEYS, ClientKey.EC, pem(combined())),
    MONGODB_DELEGATED(
            "MongoDB client-side encryption with delegated keys", Access.USES_KEYS, ClientKey.EC, pem(combined())),
    EDB("EDB Postgres", Access.USES_KEYS, ClientKey.EC, pem(settings("pykmip.conf")), Quirk.READS_FEW_ATTRIBUTES),
    OPENBAO("OpenBao", Access.ENCRYPTS, ClientKey.EC, pem());

    /** A deviation of a product that changes what the server does. */
    public enum Quirk {
        /** New objects without an activation date are active at once, and Activate of an active object succeeds. */
        OMITS_ACTIVATE,
        /** Destroy accepts an active object. */
        OMITS_REVOKE,
        /** GetAttributes without names returns only the attributes that PyKMIP can decode. */
        READS_FEW_ATTRIBUTES,
        /** A key that is wrapped with No Encoding is the Key Material of a structure, and not the Key Value itself. */
        READS_NO_WRAPPED_BYTES,
        /** Register ignores the names that PyKMIP gives to all unnamed objects, such as "Secret Data". */
        SENDS_DEFAULT_NAMES
    }

    /** The algorithm of the client certificate's key. Many appliances take only RSA. */
    public enum ClientKey {
        EC,
        RSA
    }

    /** What a file contains. Keys and certificates are PEM, and a key is unencrypted PKCS#8. */
    public enum Content {
        CERTIFICATE,
        KEY,
        KEY_AND_CERTIFICATE,
        PKCS12,
        AUTHORITIES,
        SETTINGS
    }

    /** @param name relative to the application's directory */
    public record ClientFile(String name, Content content) {}

    /** Changing an attribute needs both {@code create} and {@code destroy}. */
    private static final class Access {
        static final String ENCRYPTS = "encrypt,decrypt";
        static final String USES_KEYS = ENCRYPTS + ",create,destroy,lifecycle";
        static final String FETCHES_KEYS = "export,create,destroy,lifecycle";
        /** Wrapping with a key that also encrypts and decrypts needs those rights too. */
        static final String FETCHES_WRAPPED_KEYS = USES_KEYS + ",wrap,export";

        static final String EVERYTHING = "use," + FETCHES_KEYS;
    }

    private final String title;
    private final Set<Right> rights;
    private final ClientKey key;
    private final List<ClientFile> files;
    private final Set<Quirk> quirks;

    ClientProfile(String title, String rights, ClientKey key, List<ClientFile> files, Quirk... quirks) {
        this.title = title;
        this.rights = Set.copyOf(Right.parse(rights));
        this.key = key;
        this.files = files;
        this.quirks = Set.of(quirks);
    }

    private static List<ClientFile> pem(ClientFile... more) {
        return Stream.concat(
                        Stream.of(
                                new ClientFile("client.pem", Content.CERTIFICATE),
                                new ClientFile("client.key", Content.KEY),
                                new ClientFile("ca.pem", Content.AUTHORITIES)),
                        Stream.of(more))
                .toList();
    }

    private static ClientFile combined() {
        return new ClientFile("client-and-key.pem", Content.KEY_AND_CERTIFICATE);
    }

    private static ClientFile settings(String name) {
        return new ClientFile(name, Content.SETTINGS);
    }

    /** @throws IllegalArgumentException with a message for the operator */
    public static ClientProfile parse(String text) {
        return Stream.of(values())
                .filter(it -> it.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a profile is one of " + String.join(", ", texts())));
    }

    public static List<String> texts() {
        return Stream.of(values()).map(ClientProfile::text).toList();
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String title() {
        return title;
    }

    /** What the product must be granted for its keys. */
    public Set<Right> rights() {
        return rights;
    }

    public ClientKey key() {
        return key;
    }

    public List<ClientFile> files() {
        return files;
    }

    public boolean has(Quirk quirk) {
        return quirks.contains(quirk);
    }
}
