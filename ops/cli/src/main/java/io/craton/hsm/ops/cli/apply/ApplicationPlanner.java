package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.application.ApplicationApi.GrantRequest;
import io.craton.hsm.ops.api.application.ApplicationApi.NewApplication;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.cli.apply.DesiredState.Access;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the changes of one application. Approvals can delay any of them for hours, so their order matters: an outgoing
 * credential never gets a new grant, an incoming one never gets an outgoing grant, and a grant is added after the
 * limits are set and before the one that it replaces is removed.
 */
final class ApplicationPlanner {
    private final AdminClient client;
    private final Tokens tokens;
    private final List<ApplicationEntry> registered;
    private final String name;
    private final Plan.Subject subject;
    private final List<Access> granted = new ArrayList<>();

    ApplicationPlanner(AdminClient client, Tokens tokens, Plan plan, List<ApplicationEntry> registered, String name) {
        this.registered = registered;
        this.client = client;
        this.tokens = tokens;
        this.name = name;
        this.subject = plan.subject(Section.applications, "application " + Wording.quote(name));
    }

    Plan.Change revoke() {
        return subject.add(Plan.Action.remove, "revoke: this blocks its credentials and ends its sessions", () -> {
            var revoked = client.call(ApplicationApi.REVOKE, new Empty(), name).value();
            if (!Boolean.TRUE.equals(revoked.sessionsClosed())) {
                throw new CliException(ExitCode.UNAVAILABLE, revoked.words());
            }
            return revoked;
        });
    }

    /**
     * @param operator who applies the file, as {@code provider:name}
     * @param isUnmatched whether the file suggests that a grant matches no key
     */
    void plan(DesiredState.Application wanted, String operator, Predicate<Access> isUnmatched) throws CliException {
        Optional<ApplicationEntry> present =
                registered.stream().filter(it -> it.name().equals(name)).findFirst();
        if (present.isEmpty()) {
            create(wanted);
        } else if (isStrangers(present.get(), wanted, operator)) {
            subject.conflict(
                    "it was last changed by " + Wording.operator(present.get().changedBy())
                            + ", and has no access to some of these tokens yet, so it may be another team's; use another"
                            + " name, or check it with 'craton-admin application show' and give it access with"
                            + " 'craton-admin application grant'");
        } else {
            change(present.get(), wanted);
        }
        for (Access access : granted) {
            if (isUnmatched.test(access)) {
                subject.warn("no key of the file matches the grant: " + described(access) + ".");
            }
        }
    }

    /** Another team may have registered the name, and would get the file's grants through a credential that it keeps. */
    private boolean isStrangers(ApplicationEntry present, DesiredState.Application wanted, String operator)
            throws CliException {
        List<Access> grants = Objects.requireNonNullElse(wanted.grants(), List.of());
        if (grants.isEmpty() || present.state() == ApplicationEntry.State.REVOKED) {
            return false;
        }
        SlotSet held = texts(present.grants()).stream()
                .map(it -> Grant.parse(it).slots())
                .reduce(SlotSet.NONE, SlotSet::or);
        int known = 0;
        for (Access access : grants) {
            if (tokens.find(access.token())
                    .filter(it -> held.has(new SlotId(it.slot())))
                    .isPresent()) {
                known++;
            }
        }
        if (known > 0) {
            return known < grants.size() && !present.changedBy().equals(operator);
        }
        // An earlier run may have registered it, with the credentials of the file. No team can change it then.
        return !present.changedBy().equals(operator)
                || !held.isEmpty()
                || !present.apiTokens().isEmpty()
                || !present.accessKeys().isEmpty()
                || !Objects.requireNonNullElse(wanted.credentials(), List.<String>of())
                        .containsAll(texts(present.credentials()));
    }

    private void create(DesiredState.Application wanted) throws CliException {
        List<String> interfaces = wanted.interfaces();
        if (interfaces == null) {
            subject.conflict("a new application needs interfaces, such as [pkcs11]");
            return;
        }
        Differences settings = new Differences();
        List<String> credentials = settings.of("credentials", null, wanted.credentials());
        refuseTaken(Objects.requireNonNullElse(credentials, List.of()));
        ApplicationChange values = settings(settings, null, wanted);
        var request = new NewApplication(
                name, values.description(), interfaces, credentials, values.limits(), null, values.selfRenewal());
        subject.add(Plan.Action.add, settings.after("register"), () -> client.call(ApplicationApi.CREATE, request));
        subject.barrier();
        missing(List.of(), wanted).forEach(this::grant);
    }

    private void change(ApplicationEntry present, DesiredState.Application wanted) throws CliException {
        if (present.state() == ApplicationEntry.State.REVOKED) {
            subject.conflict("it was revoked; remove it from the file, or first run 'craton-admin application delete "
                    + name + "'");
            return;
        }
        List<String> held = texts(present.credentials()).stream()
                .filter(DesiredState.Application::isManaged)
                .toList();
        List<String> credentials = Objects.requireNonNullElse(wanted.credentials(), held);
        List<String> incoming = without(credentials, held);
        List<String> outgoing = without(held, credentials);
        refuseTaken(incoming);
        List<Grant> grants = texts(present.grants()).stream().map(Grant::parse).toList();
        List<Access> missing = missing(grants, wanted);
        // Without a new grant, one request replaces the credentials, so that the application is never without one.
        boolean isSwap = missing.isEmpty() && !incoming.isEmpty();
        if (!isSwap && !incoming.isEmpty() && !outgoing.isEmpty()) {
            subject.warn("its old credential ends first, and the new one works only after all its changes and their"
                    + " approvals. To avoid this gap, apply the credentials and the grants in two steps.");
        }
        credentials(List.of(), isSwap ? List.of() : outgoing);
        Differences settings = new Differences();
        ApplicationChange request = settings(settings, present, wanted);
        if (settings.exist()) {
            subject.add(Plan.Action.change, settings.toString(), () -> client.call(ApplicationApi.SET, request, name));
        }
        subject.barrier();
        missing.forEach(this::grant);
        subject.barrier();
        if (wanted.grants() != null) {
            for (Grant grant : grants) {
                removeSurplus(grant, wanted.grants());
            }
        }
        subject.barrier();
        credentials(incoming, isSwap ? outgoing : List.of());
    }

    /** Adding a blocked credential would unblock it, although it may have been stolen. */
    private void refuseTaken(List<String> credentials) {
        for (String credential : credentials) {
            for (ApplicationEntry other : registered) {
                if (texts(other.blockedCredentials()).contains(credential)) {
                    subject.conflict("the credential " + credential + " is blocked, because it was taken from "
                            + other.name() + "; only 'craton-admin application set --add-credential' unblocks it");
                } else if (texts(other.credentials()).contains(credential)) {
                    subject.conflict("the credential " + credential + " belongs to " + other.name()
                            + "; move it with 'craton-admin application set'");
                }
            }
        }
    }

    private static ApplicationChange settings(
            Differences settings, @Nullable ApplicationEntry present, DesiredState.Application wanted) {
        ApplicationEntry.Limits limits = present == null ? null : present.limits();
        return new ApplicationChange(
                settings.of("description", present == null ? null : present.description(), wanted.description()),
                settings.of("interfaces", present == null ? null : present.interfaces(), wanted.interfaces()),
                null,
                null,
                new ApplicationApi.LimitSettings(
                        settings.of(
                                "signatures-per-second",
                                limits == null ? null : limits.signaturesPerSecond(),
                                wanted.signaturesPerSecond()),
                        settings.of(
                                "operations-per-second",
                                limits == null ? null : limits.operationsPerSecond(),
                                wanted.operationsPerSecond()),
                        settings.of("connections", limits == null ? null : limits.connections(), wanted.connections()),
                        settings.of("sessions", limits == null ? null : limits.sessions(), wanted.sessions()),
                        settings.of(
                                "request-megabytes",
                                limits == null ? null : limits.requestMegabytes(),
                                wanted.requestMegabytes())),
                null,
                settings.of("self-renewal", present == null ? null : present.selfRenewal(), wanted.selfRenewal()));
    }

    private void credentials(List<String> added, List<String> removed) {
        String description = Stream.concat(
                        added.stream().map(it -> "add the credential " + it),
                        removed.stream().map(it -> "remove the credential " + it))
                .collect(Collectors.joining(", "));
        if (!description.isEmpty()) {
            var request = ApplicationChange.ofCredentials(added, removed);
            subject.add(
                    added.isEmpty() ? Plan.Action.remove : Plan.Action.add,
                    description,
                    () -> client.call(ApplicationApi.SET, request, name));
        }
    }

    /** The wanted grants, without the operations that the application has already. */
    private List<Access> missing(List<Grant> held, DesiredState.Application wanted) throws CliException {
        Set<Access> missing = new LinkedHashSet<>();
        for (Access access : Objects.requireNonNullElse(wanted.grants(), List.<Access>of())) {
            Set<Right> rights = EnumSet.copyOf(access.rights());
            for (Grant grant : held) {
                if (hasSameKeys(grant, access)) {
                    rights.removeAll(grant.rights());
                }
            }
            if (!rights.isEmpty() && tokens.isAvailable(access.token(), subject)) {
                missing.add(new Access(access.token(), access.keys(), rights));
            }
        }
        return List.copyOf(missing);
    }

    private static String described(Access access) {
        return access.in(0).describe(_ -> Tokens.name(access.token()));
    }

    private void grant(Access access) {
        granted.add(access);
        subject.add(
                        Plan.Action.add,
                        "grant: " + described(access),
                        () -> client.call(
                                ApplicationApi.GRANT,
                                new GrantRequest(
                                        access.in(tokens.slot(access.token())).text()),
                                name))
                .after(tokens.creation(access.token()));
    }

    private void removeSurplus(Grant held, List<Access> wanted) throws CliException {
        Set<Right> rights = EnumSet.copyOf(held.rights());
        for (Access access : wanted) {
            if (hasSameKeys(held, access)) {
                rights.removeAll(access.rights());
            }
        }
        if (!rights.isEmpty()) {
            Grant surplus = new Grant(held.slots(), held.keys(), rights);
            subject.add(
                    Plan.Action.remove,
                    "ungrant: " + surplus.describe(tokens::name),
                    () -> client.call(ApplicationApi.UNGRANT, new GrantRequest(surplus.text()), name));
        }
    }

    private boolean hasSameKeys(Grant grant, Access access) throws CliException {
        return tokens.find(access.token())
                .filter(it -> access.in(it.slot()).hasSameKeys(grant))
                .isPresent();
    }

    private static List<String> texts(List<ApplicationEntry.Rule> rules) {
        return rules.stream().map(ApplicationEntry.Rule::text).toList();
    }

    private static List<String> without(List<String> all, List<String> others) {
        return all.stream().filter(it -> !others.contains(it)).toList();
    }
}
