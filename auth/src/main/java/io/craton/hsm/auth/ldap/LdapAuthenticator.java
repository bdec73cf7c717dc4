package io.craton.hsm.auth.ldap;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPBindException;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.LDAPSearchException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResult;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchResultReference;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10RequestControl;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.ProviderCheck;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.UserDirectory;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Authenticates a name and password against an LDAP directory. It finds the user's entry as the service account, binds
 * as the user (RFC 4513, section 5.1.3), and reads the groups as the service account. It always uses TLS. An empty
 * password is never sent, because the bind would succeed without a check (section 5.1.2). Referrals are not followed,
 * because that would send the password to another server. Thread-safe.
 */
public final class LdapAuthenticator implements UserDirectory, ProviderCheck {
    /** The attributes in which groups commonly list their members. */
    private static final List<String> MEMBER_ATTRIBUTES =
            List.of("member", "uniqueMember", LdapSettings.Groups.POSIX_MEMBER);

    /** Decides about the entry that has the name. */
    private interface Decision {
        Identification about(LDAPConnection directory, SearchResultEntry person) throws LDAPException;
    }

    private final LdapSettings settings;
    private final InstantSource clock;
    private final DirectoryServers servers;
    private final int timeLimitSeconds;

    /** Opens no connection. Sign-ins are refused while the directory is unreachable. */
    public LdapAuthenticator(LdapSettings settings, InstantSource clock) {
        this.clock = clock;
        this.settings = settings;
        this.servers = new DirectoryServers(settings);
        this.timeLimitSeconds = (int) Math.max(1, settings.timing().answer().toSeconds());
    }

    @Override
    public String provider() {
        return settings.provider();
    }

    @Override
    public Identification identify(NameAndPassword credentials) {
        int length = credentials.password().length;
        if (length == 0 || length > NameAndPassword.MAX_PASSWORD_CHARS) {
            return Identification.refused(Reason.MALFORMED, "a password of " + length + " characters");
        }
        return ask(credentials.name(), (directory, person) -> bind(directory, person, credentials.password()));
    }

    @Override
    public Identification lookUp(String name) {
        return ask(name, this::identity);
    }

    private Identification ask(String name, Decision decision) {
        if (!OperatorId.isName(name)) {
            return Identification.refused(Reason.MALFORMED, "the name is empty, too long or not printable");
        }
        try {
            return servers.call(directory -> find(directory, name, decision));
        } catch (LDAPException e) {
            Reason reason =
                    e.getResultCode().equals(ResultCode.REFERRAL) ? Reason.REFERRAL : Reason.PROVIDER_UNAVAILABLE;
            return Identification.refused(reason, describe(e.toLDAPResult()));
        }
    }

    private Filter people(Filter name) {
        return Filter.createANDFilter(
                Filter.createEqualityFilter("objectClass", settings.people().objectClass()), name);
    }

    private Identification find(LDAPConnection directory, String name, Decision decision) throws LDAPException {
        String attribute = settings.people().nameAttribute();
        SearchRequest request = new SearchRequest(
                settings.people().base(),
                SearchScope.SUB,
                people(Filter.createEqualityFilter(attribute, name)),
                Stream.concat(Stream.of(attribute, NestedGroups.UID), AccountStatus.ATTRIBUTES.stream())
                        .distinct()
                        .toArray(String[]::new));
        request.setSizeLimit(2);
        request.setTimeLimitSeconds(timeLimitSeconds);
        SearchResult result = search(directory, request);
        List<SearchResultEntry> entries = Objects.requireNonNull(result.getSearchEntries());
        List<SearchResultReference> elsewhere = Objects.requireNonNull(result.getSearchReferences());
        if (entries.isEmpty() && !elsewhere.isEmpty()) {
            return Identification.refused(
                    Reason.REFERRAL,
                    "no entry with that name; not followed: "
                            + Arrays.toString(elsewhere.getFirst().getReferralURLs()));
        }
        if (entries.size() != 1) {
            return Identification.refused(Reason.UNKNOWN_NAME, entries.size() + " entries with that name");
        }
        SearchResultEntry person = entries.getFirst();
        String[] names = person.getAttributeValues(attribute);
        if (names == null || names.length != 1 || !OperatorId.isName(names[0])) {
            return Identification.refused(Reason.UNKNOWN_NAME, "not exactly one " + attribute + ": " + person.getDN());
        }
        return decision.about(directory, person);
    }

    /** Treats an exceeded size limit as a result. */
    private static SearchResult search(LDAPConnection directory, SearchRequest request) throws LDAPSearchException {
        try {
            return directory.search(request);
        } catch (LDAPSearchException e) {
            if (e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED)) {
                return e.getSearchResult();
            }
            throw e;
        }
    }

    private Identification bind(LDAPConnection directory, SearchResultEntry person, char[] password)
            throws LDAPException {
        byte[] bytes = utf8(password);
        BindResult result;
        try {
            result = directory.bind(
                    new SimpleBindRequest(person.getDN(), bytes, new DraftBeheraLDAPPasswordPolicy10RequestControl()));
        } catch (LDAPBindException e) {
            if (!e.getResultCode().isConnectionUsable()) {
                throw e;
            }
            result = e.getBindResult();
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
        Optional<SignInRefusal> refusal = AccountStatus.ofBind(result);
        if (refusal.isPresent()) {
            return new Identification.Refused(refusal.get());
        }
        servers.bindAsService(directory);
        return identity(directory, person);
    }

    private Identification identity(LDAPConnection directory, SearchResultEntry person) throws LDAPException {
        Optional<SignInRefusal> refusal = AccountStatus.ofEntry(person, clock.instant());
        if (refusal.isPresent()) {
            return new Identification.Refused(refusal.get());
        }
        String name = Objects.requireNonNull(
                person.getAttributeValue(settings.people().nameAttribute()));
        try {
            Set<String> groups = new NestedGroups(directory, settings.groups(), timeLimitSeconds).of(person);
            return new Identification.Identified(Identity.of(new OperatorId(provider(), name), groups));
        } catch (LDAPException e) {
            if (!e.getResultCode().isConnectionUsable()) {
                throw e;
            }
            return Identification.refused(Reason.GROUPS_UNREADABLE, e.getResultCode() + ": " + e.getMessage());
        }
    }

    private static byte[] utf8(char[] password) {
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(password));
        byte[] bytes = new byte[encoded.remaining()];
        encoded.get(bytes);
        Arrays.fill(encoded.array(), (byte) 0);
        return bytes;
    }

    /** Looks for one person and one group as the service account. */
    @Override
    public ProviderCheck.Result check() {
        try {
            return servers.call(this::check);
        } catch (LDAPException e) {
            return new ProviderCheck.Result(false, describe(e.toLDAPResult()));
        }
    }

    private ProviderCheck.Result check(LDAPConnection directory) throws LDAPException {
        LdapSettings.People people = settings.people();
        if (!exists(directory, people.base(), people(Filter.createPresenceFilter(people.nameAttribute())))) {
            return new ProviderCheck.Result(
                    false,
                    "The service account sees no entry with the object class " + people.objectClass()
                            + " and the name attribute " + people.nameAttribute() + " below " + people.base() + ".");
        }
        String base = settings.groups().base();
        String member = settings.groups().memberAttribute();
        if (exists(directory, base, Filter.createPresenceFilter(member))) {
            return new ProviderCheck.Result(
                    true, "The directory answers, and the service account sees people and groups.");
        }
        for (String other : MEMBER_ATTRIBUTES) {
            if (exists(directory, base, Filter.createPresenceFilter(other))) {
                return new ProviderCheck.Result(
                        false,
                        "No group has the member attribute " + member + ". Set it to " + other
                                + ", which the groups use.");
            }
        }
        return new ProviderCheck.Result(
                true,
                "The directory answers, but the service account sees no group with members below " + base
                        + ". Only roles that you grant to names will work.");
    }

    private boolean exists(LDAPConnection directory, String base, Filter filter) throws LDAPException {
        SearchRequest request = new SearchRequest(base, SearchScope.SUB, filter, SearchRequest.NO_ATTRIBUTES);
        request.setSizeLimit(1);
        request.setTimeLimitSeconds(timeLimitSeconds);
        try {
            return search(directory, request).getEntryCount() > 0;
        } catch (LDAPSearchException e) {
            throw new LDAPException(e.getResultCode(), "cannot search " + base + ": " + e.getMessage(), e);
        }
    }

    private static String describe(LDAPResult result) {
        return result.getResultCode() + ": " + result.getDiagnosticMessage();
    }
}
