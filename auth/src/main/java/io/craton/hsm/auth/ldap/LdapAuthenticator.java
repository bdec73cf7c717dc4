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
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ErrorType;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10RequestControl;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.ProviderCheck;
import io.craton.hsm.auth.SignInRefusal.Reason;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Authenticates a name and password against an LDAP directory. It finds the user's entry as the service account, binds
 * as the user (RFC 4513, section 5.1.3), and reads the groups as the service account. It always uses TLS. An empty
 * password is never sent, because the bind would succeed without a check (section 5.1.2). Referrals are not followed,
 * because that would send the password to another server. Thread-safe.
 */
public final class LdapAuthenticator implements Authenticator<NameAndPassword>, ProviderCheck {
    private final LdapSettings settings;
    private final DirectoryServers servers;
    private final int timeLimitSeconds;

    /** Opens no connection. Sign-ins are refused while the directory is unreachable. */
    public LdapAuthenticator(LdapSettings settings) {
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
        if (!OperatorId.isName(credentials.name())) {
            return Identification.refused(Reason.MALFORMED, "the name is empty, too long or not printable");
        }
        int length = credentials.password().length;
        if (length == 0 || length > NameAndPassword.MAX_PASSWORD_CHARS) {
            return Identification.refused(Reason.MALFORMED, "a password of " + length + " characters");
        }
        try {
            return servers.call(directory -> find(directory, credentials.name(), credentials.password()));
        } catch (LDAPException e) {
            Reason reason =
                    e.getResultCode().equals(ResultCode.REFERRAL) ? Reason.REFERRAL : Reason.PROVIDER_UNAVAILABLE;
            return Identification.refused(reason, describe(e.toLDAPResult()));
        }
    }

    private Identification find(LDAPConnection directory, String name, char[] password) throws LDAPException {
        SearchRequest request = new SearchRequest(
                settings.people().base(),
                SearchScope.SUB,
                Filter.createANDFilter(
                        Filter.createEqualityFilter(
                                "objectClass", settings.people().objectClass()),
                        Filter.createEqualityFilter(settings.people().nameAttribute(), name)),
                settings.people().nameAttribute());
        request.setSizeLimit(2);
        request.setTimeLimitSeconds(timeLimitSeconds);
        SearchResult result = search(directory, request);
        List<SearchResultEntry> entries = Objects.requireNonNull(result.getSearchEntries());
        List<SearchResultReference> elsewhere = Objects.requireNonNull(result.getSearchReferences());
        if (entries.isEmpty() && !elsewhere.isEmpty()) {
            return Identification.refused(
                    Reason.REFERRAL,
                    "not followed: " + Arrays.toString(elsewhere.getFirst().getReferralURLs()));
        }
        if (entries.size() != 1) {
            return Identification.refused(Reason.UNKNOWN_NAME, entries.size() + " entries with that name");
        }
        return bind(directory, entries.getFirst(), password);
    }

    /** Treats an exceeded size limit as a result: the name is ambiguous. */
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
        String[] names = person.getAttributeValues(settings.people().nameAttribute());
        if (names == null || names.length != 1 || !OperatorId.isName(names[0])) {
            return Identification.refused(
                    Reason.UNKNOWN_NAME,
                    "not exactly one " + settings.people().nameAttribute() + ": " + person.getDN());
        }
        byte[] bytes = utf8(password);
        try {
            BindResult bound = directory.bind(
                    new SimpleBindRequest(person.getDN(), bytes, new DraftBeheraLDAPPasswordPolicy10RequestControl()));
            Optional<String> problem = accountProblem(bound);
            if (problem.isPresent()) {
                return Identification.refused(Reason.ACCOUNT_UNUSABLE, problem.get());
            }
        } catch (LDAPBindException e) {
            if (!e.getResultCode().isConnectionUsable()) {
                throw e;
            }
            return refusedBind(e.getBindResult());
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
        servers.bindAsService(directory);
        NestedGroups groups = new NestedGroups(directory, settings.groups(), timeLimitSeconds);
        return new Identification.Identified(
                Identity.of(new OperatorId(provider(), names[0]), groups.of(person.getDN())));
    }

    private static Identification refusedBind(BindResult result) throws LDAPException {
        Optional<String> problem = accountProblem(result);
        if (problem.isPresent()) {
            return Identification.refused(Reason.ACCOUNT_UNUSABLE, problem.get());
        }
        if (result.getResultCode().equals(ResultCode.REFERRAL)) {
            return Identification.refused(
                    Reason.REFERRAL, "not followed: " + Arrays.toString(result.getReferralURLs()));
        }
        boolean wrong = result.getResultCode().equals(ResultCode.INVALID_CREDENTIALS);
        return Identification.refused(wrong ? Reason.WRONG_CREDENTIALS : Reason.PROVIDER_UNAVAILABLE, describe(result));
    }

    /**
     * The password policy error of the account, if any (draft-behera-ldap-password-policy-10, section 9.1): it is
     * locked or expired, or its password was reset and must be changed first.
     */
    private static Optional<String> accountProblem(BindResult result) throws LDAPException {
        return Optional.ofNullable(DraftBeheraLDAPPasswordPolicy10ResponseControl.get(result))
                .map(DraftBeheraLDAPPasswordPolicy10ResponseControl::getErrorType)
                .map(DraftBeheraLDAPPasswordPolicy10ErrorType::getName);
    }

    private static byte[] utf8(char[] password) {
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(password));
        byte[] bytes = new byte[encoded.remaining()];
        encoded.get(bytes);
        Arrays.fill(encoded.array(), (byte) 0);
        return bytes;
    }

    /** Reads the base entries of people and groups as the service account. */
    @Override
    public ProviderCheck.Result check() {
        for (String base : List.of(settings.people().base(), settings.groups().base())) {
            SearchRequest request =
                    new SearchRequest(base, SearchScope.BASE, Filter.createPresenceFilter("objectClass"), "1.1");
            request.setTimeLimitSeconds(timeLimitSeconds);
            try {
                if (servers.call(directory -> directory.search(request)).getEntryCount() != 1) {
                    return new ProviderCheck.Result(false, "The service account cannot read " + base + ".");
                }
            } catch (LDAPException e) {
                return new ProviderCheck.Result(false, base + ": " + describe(e.toLDAPResult()));
            }
        }
        return new ProviderCheck.Result(true, "The directory answers, and the service account sees people and groups.");
    }

    private static String describe(LDAPResult result) {
        return result.getResultCode() + ": " + result.getDiagnosticMessage();
    }
}
