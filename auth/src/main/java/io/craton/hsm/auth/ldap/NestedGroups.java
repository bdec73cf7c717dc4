package io.craton.hsm.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPSearchException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the direct and indirect groups of a person, breadth first with one search per level. The matching rule for
 * nested groups is not used, because servers that do not support it return an empty result. Each group is visited once,
 * even in a cycle. Exceeding the depth or size limit is an error and never gives a partial result.
 */
final class NestedGroups {
    /** Maximum number of members in one search filter. */
    static final int MAX_MEMBERS_PER_SEARCH = 50;

    /** The attribute of a person that POSIX groups list. */
    static final String UID = "uid";

    private final LDAPConnection directory;
    private final LdapSettings.Groups settings;
    private final int timeLimitSeconds;

    NestedGroups(LDAPConnection directory, LdapSettings.Groups settings, int timeLimitSeconds) {
        this.directory = directory;
        this.settings = settings;
        this.timeLimitSeconds = timeLimitSeconds;
    }

    /** Normalised DNs. */
    Set<String> of(SearchResultEntry person) throws LDAPException {
        return settings.isPosix() ? ofUid(person) : ofDn(person.getDN());
    }

    /** POSIX groups cannot be nested. */
    private Set<String> ofUid(SearchResultEntry person) throws LDAPException {
        String[] uids = person.getAttributeValues(UID);
        if (uids == null || uids.length != 1) {
            throw new LDAPException(ResultCode.NO_SUCH_ATTRIBUTE, "not exactly one uid: " + person.getDN());
        }
        Set<String> found = new LinkedHashSet<>();
        parents(List.of(uids), found);
        return found;
    }

    private Set<String> ofDn(String personDn) throws LDAPException {
        Set<String> found = new LinkedHashSet<>();
        List<String> level = List.of(personDn);
        for (int depth = 0; !level.isEmpty(); depth++) {
            if (depth == settings.maxDepth()) {
                requireNoMoreParents(level, found);
                return found;
            }
            level = parents(level, found);
        }
        return found;
    }

    /** Fails if the deepest allowed level has parent groups that were not found yet. */
    private void requireNoMoreParents(List<String> level, Set<String> found) throws LDAPException {
        if (!parents(level, found).isEmpty()) {
            throw new LDAPException(
                    ResultCode.ADMIN_LIMIT_EXCEEDED, "groups are nested deeper than " + settings.maxDepth());
        }
    }

    /** Returns the new groups that contain one of {@code members}, and adds them to {@code found}. */
    private List<String> parents(List<String> members, Set<String> found) throws LDAPException {
        List<String> next = new ArrayList<>();
        for (int from = 0; from < members.size(); from += MAX_MEMBERS_PER_SEARCH) {
            List<String> part = members.subList(from, Math.min(members.size(), from + MAX_MEMBERS_PER_SEARCH));
            for (SearchResultEntry group : search(part)) {
                if (found.add(DN.normalize(group.getDN()))) {
                    next.add(group.getDN());
                }
                if (found.size() > LdapSettings.Groups.MAX_GROUPS) {
                    throw new LDAPException(
                            ResultCode.ADMIN_LIMIT_EXCEEDED,
                            "in more than " + LdapSettings.Groups.MAX_GROUPS + " groups");
                }
            }
        }
        return next;
    }

    private List<SearchResultEntry> search(List<String> members) throws LDAPSearchException {
        List<Filter> any = members.stream()
                .map(member -> Filter.createEqualityFilter(settings.memberAttribute(), member))
                .toList();
        SearchRequest request = new SearchRequest(
                settings.base(), SearchScope.SUB, Filter.createORFilter(any), SearchRequest.NO_ATTRIBUTES);
        request.setSizeLimit(LdapSettings.Groups.MAX_GROUPS + 1);
        request.setTimeLimitSeconds(timeLimitSeconds);
        return Objects.requireNonNull(directory.search(request).getSearchEntries());
    }
}
