package io.craton.hsm.ops.api.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.FailureReport;
import io.craton.hsm.ops.api.HasMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on sign-in providers. No response contains a secret. */
public final class ProviderApi {
    public static final Endpoint<TestRequest, TestResult> TEST =
            new Endpoint<>(AdminOperation.PROVIDER_TEST, TestRequest.class, TestResult.class);
    public static final Endpoint<ProviderSettings, TestResult> TEST_SETTINGS =
            new Endpoint<>(AdminOperation.PROVIDER_TEST_SETTINGS, ProviderSettings.class, TestResult.class);
    public static final Endpoint<Empty, Providers> LIST =
            new Endpoint<>(AdminOperation.PROVIDER_LIST, Empty.class, Providers.class);
    public static final Endpoint<ProviderSettings, ActionResult> SET =
            new Endpoint<>(AdminOperation.PROVIDER_SET, ProviderSettings.class, ActionResult.class);
    public static final Endpoint<Removal, ActionResult> REMOVE =
            new Endpoint<>(AdminOperation.PROVIDER_REMOVE, Removal.class, ActionResult.class);

    public record Providers(List<Provider> providers) {}

    /**
     * @param type {@code certificate}, {@code ldap}, {@code oidc} or {@code break-glass}
     * @param facts the main settings, for people
     * @param settings all settings, by the field names of the request that changes them
     * @param authorities the CAs of an LDAP directory or OpenID provider, as PEM; empty for those of the system
     * @param groups the roles that each group grants
     */
    public record Provider(
            String name,
            String type,
            String kind,
            List<Fact> facts,
            List<Fact> settings,
            String authorities,
            List<GroupRoles> groups) {}

    public record Fact(String name, String value) {}

    public record GroupRoles(String group, List<String> roles) {}

    /** @param user the sign-in name of a person to look up in an LDAP directory */
    public record TestRequest(@Nullable String user) implements AuditedRequest {}

    /**
     * @param words the result, in one or two sentences
     * @param groups those of the user, if the test was for one
     */
    public record TestResult(boolean ok, String words, List<GroupRoles> groups) implements FailureReport, HasMessage {
        @Override
        public String failure() {
            return ok ? "" : words;
        }
    }

    public record Removal(String provider) implements AuditedRequest {}

    private ProviderApi() {}
}
