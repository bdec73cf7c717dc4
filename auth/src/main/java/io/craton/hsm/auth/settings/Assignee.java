package io.craton.hsm.auth.settings;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import java.util.Comparator;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/**
 * A group or a single operator to which roles are assigned.
 *
 * @param name exactly as the provider writes it; for an LDAP group, its normalized DN
 */
public record Assignee(String provider, Kind kind, String name) implements Comparable<Assignee> {
    public static final int MAX_GROUP_CHARS = 1_024;

    /** The prefix of a certificate group that names a single person. */
    private static final String SUBJECT = "subject=";

    private static final Comparator<Assignee> ORDER = Comparator.comparing(Assignee::provider)
            .thenComparing(Assignee::kind)
            .thenComparing(Assignee::name);

    public enum Kind {
        GROUP,
        OPERATOR
    }

    /** @throws IllegalArgumentException if the provider or the name is invalid */
    public Assignee {
        OperatorId.requireProvider(provider);
        if (kind == Kind.OPERATOR && !OperatorId.isName(name)) {
            throw new IllegalArgumentException("an operator name must have 1 to " + OperatorId.MAX_NAME_BYTES
                    + " bytes and no control characters");
        }
        if (!isGroup(name)) {
            throw new IllegalArgumentException(
                    "a group must have 1 to " + MAX_GROUP_CHARS + " characters and no control characters");
        }
    }

    /** Whether {@code text} can be the name of a group. */
    public static boolean isGroup(String text) {
        return !text.isBlank()
                && text.length() <= MAX_GROUP_CHARS
                && text.codePoints().noneMatch(Assignee::isUnusable);
    }

    private static boolean isUnusable(int point) {
        return Character.isISOControl(point) || Character.getType(point) == Character.SURROGATE;
    }

    /** Whether the roles of this assignee are, or may be, roles of {@code operator}. */
    public boolean mayInclude(Operator operator) {
        return names(operator.id())
                || (kind == Kind.GROUP
                        && provider.equals(operator.id().provider())
                        && operator.groups().mayInclude(name));
    }

    /** As {@link #mayInclude}, for an operator whose groups are not known. */
    public boolean mayName(OperatorId operator) {
        return isOnePerson() ? names(operator) : provider.equals(operator.provider());
    }

    /** Whether this is the person's name, or the subject of a certificate with that name. */
    public boolean names(OperatorId person) {
        return (kind == Kind.OPERATOR ? Stream.of(name) : commonNames())
                .flatMap(it -> OperatorId.of(provider, it).stream())
                .anyMatch(person::isSamePerson);
    }

    private Stream<String> commonNames() {
        if (!provider.equals(OperatorId.CERTIFICATE) || !name.startsWith(SUBJECT)) {
            return Stream.empty();
        }
        try {
            return new LdapName(name.substring(SUBJECT.length()))
                    .getRdns().stream()
                            .filter(rdn -> rdn.getType().equalsIgnoreCase("CN"))
                            .map(rdn -> String.valueOf(rdn.getValue()));
        } catch (InvalidNameException | IllegalArgumentException | IndexOutOfBoundsException e) {
            // No certificate has such a subject.
            return Stream.empty();
        }
    }

    boolean isOnePerson() {
        return kind == Kind.OPERATOR || name.startsWith(SUBJECT);
    }

    @Override
    public int compareTo(Assignee other) {
        return ORDER.compare(this, other);
    }
}
