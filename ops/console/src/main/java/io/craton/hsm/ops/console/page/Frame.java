package io.craton.hsm.ops.console.page;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.admin.AdminOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data for the layout that surrounds every page.
 *
 * @param section the current navigation entry
 * @param commandLine the equivalent {@code craton-admin} command
 * @param formToken the CSRF token for the page's forms
 */
public record Frame(
        Section section,
        String title,
        String commandLine,
        String cluster,
        String node,
        Operator operator,
        String formToken,
        Optional<Notice> notice,
        TimeFormat times,
        Assets assets) {
    /** The message shown after a change. */
    public record Notice(Kind kind, String title, String detail) {
        public enum Kind {
            SUCCESS,
            /** The change waits for approval. */
            PENDING,
            FAILURE
        }

        public Notice(boolean good, String title, String detail) {
            this(good ? Kind.SUCCESS : Kind.FAILURE, title, detail);
        }

        public boolean good() {
            return kind == Kind.SUCCESS;
        }
    }

    /** A navigation entry. */
    public enum Section {
        DASHBOARD("", "/", "Dashboard", 'd', AdminOperation.CLUSTER_SHOW),

        ALERTS("", "/alerts", "Alerts", 'l', AdminOperation.ALERT_LIST),

        OBJECTS("Keys and access", "/keys", "Keys", 'k', AdminOperation.OBJECT_LIST),

        INVENTORY("Keys and access", "/inventory", "Inventory", 'i', AdminOperation.KEY_INVENTORY),
        APPLICATIONS(
                "Keys and access", "/applications", "Applications", 'a', AdminOperation.APPLICATION_LIST_REGISTERED),

        TOKENS("Keys and access", "/slots", "Tokens", 't', AdminOperation.TOKEN_LIST),

        SESSIONS("Keys and access", "/sessions", "Sessions", 's', AdminOperation.SESSION_LIST),

        APPROVALS("Oversight", "/approvals", "Approvals", 'p', AdminOperation.APPROVAL_LIST),

        AUDIT("Oversight", "/audit", "Audit", 'u', AdminOperation.AUDIT_SEARCH),

        OPERATORS("Oversight", "/operators", "Operators", 'o', AdminOperation.PROVIDER_LIST),

        ATTESTATION("Oversight", "/attestation", "Attestation", 'v', AdminOperation.ATTESTATION_KEY_SHOW),
        NODES("Cluster", "/nodes", "Nodes", 'n', AdminOperation.CLUSTER_SHOW),

        BACKUPS("Cluster", "/backups", "Backups", 'b', AdminOperation.BACKUP_LIST),

        MECHANISMS("Cluster", "/mechanisms", "Mechanisms", 'm', AdminOperation.MECHANISM_LIST),

        SELF_TESTS("Cluster", "/self-tests", "Self-tests", 'e', AdminOperation.SELF_TEST_LIST);

        private final String group;
        private final String path;
        private final String title;
        private final char key;
        private final AdminOperation needs;

        Section(String group, String path, String title, char key, AdminOperation needs) {
            this.group = group;
            this.path = path;
            this.title = title;
            this.key = key;
            this.needs = needs;
        }

        public String path() {
            return path;
        }

        public String title() {
            return title;
        }

        /** The entry to which a page belongs. */
        static Section of(String page) {
            return Stream.of(values())
                    .filter(each -> (page + "/").startsWith(each.path + "/"))
                    .findFirst()
                    .orElse(DASHBOARD);
        }

        /** Its name in {@code ui/icon.jte}. */
        public String icon() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The page of the documentation that explains it. */
        public String guide() {
            return switch (this) {
                case DASHBOARD, SESSIONS -> "docs/operate/console.md";
                case ALERTS -> "docs/operate/alerts/README.md";
                case OBJECTS -> "docs/operate/keys.md";
                case INVENTORY -> "docs/operate/key-inventory.md";
                case APPLICATIONS -> "docs/operate/applications.md";
                case TOKENS -> "docs/operate/tokens.md";
                case APPROVALS -> "docs/operate/approvals.md";
                case AUDIT -> "docs/concepts/audit.md";
                case OPERATORS -> "docs/operate/operators.md";
                case ATTESTATION -> "docs/advanced/attestation.md";
                case NODES -> "docs/operate/cluster.md";
                case BACKUPS -> "docs/operate/backups.md";
                case MECHANISMS -> "docs/reference/mechanisms.md";
                case SELF_TESTS -> "docs/fips/states.md";
            };
        }

        /** The key that opens the page when it is pressed after {@code g}. */
        public char key() {
            return key;
        }
    }

    /** The navigation entries that the operator may open, by the heading of their group. */
    public Map<String, List<Section>> sections() {
        return Stream.of(Section.values())
                .filter(this::may)
                .collect(Collectors.groupingBy(each -> each.group, LinkedHashMap::new, Collectors.toList()));
    }

    /**
     * The breadcrumbs before this page: URLs that alternate with their texts.
     *
     * @param parents the pages between the section and this page, in the same form
     */
    public List<String> trail(List<String> parents) {
        List<String> trail = new ArrayList<>(List.of("/", "Home"));
        if (section != Section.DASHBOARD && may(section) && !(title.equals(section.title) && parents.isEmpty())) {
            trail.addAll(List.of(section.path, section.title));
        }
        trail.addAll(parents);
        return trail;
    }

    public boolean may(Section page) {
        return may(page.needs);
    }

    /** Whether to offer an action. The API checks the permission again. */
    public boolean may(AdminOperation operation) {
        return operator.may(operation);
    }

    /** Returns this frame with a title and command that depend on the page's data. */
    public Frame titled(String newTitle, String newCommandLine) {
        return new Frame(section, newTitle, newCommandLine, cluster, node, operator, formToken, notice, times, assets);
    }
}
