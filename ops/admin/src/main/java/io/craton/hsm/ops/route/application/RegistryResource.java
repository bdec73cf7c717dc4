package io.craton.hsm.ops.route.application;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationMachine.Decision;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChanged;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationQuery;
import io.craton.hsm.ops.api.application.ApplicationApi.KeyFilter;
import io.craton.hsm.ops.api.application.ApplicationApi.LimitSettings;
import io.craton.hsm.ops.api.application.ApplicationApi.NewApplication;
import io.craton.hsm.ops.api.application.ApplicationApi.RegisteredApplications;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.applications.ApplicationService.Result;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.route.operator.ApprovalGate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The registered applications. {@link ApplicationResource} has their processes and sessions. */
public final class RegistryResource {

    interface Step<R> {
        R with(ApplicationService service) throws UnavailableException;
    }

    private static final String NAME = "name";

    private final NodeAccess access;

    public RegistryResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(ApplicationApi.LIST, this::list).keptToOwnTokens(),
                Route.of(ApplicationApi.SHOW, this::show).keptToOwnTokens(),
                change(ApplicationApi.CREATE, call -> create(call.request())),
                change(
                        ApplicationApi.SET,
                        call -> new ApplicationCommand.Change(call.parameter(NAME), settings(call.request()))),
                change(
                        ApplicationApi.GRANT,
                        call -> new ApplicationCommand.AddGrant(
                                call.parameter(NAME),
                                inExistingSlots(Grant.parse(call.request().grant())))),
                change(
                        ApplicationApi.UNGRANT,
                        call -> new ApplicationCommand.RemoveGrant(
                                call.parameter(NAME), Grant.parse(call.request().grant()))),
                change(ApplicationApi.REVOKE, call -> new ApplicationCommand.Revoke(call.parameter(NAME))),
                change(ApplicationApi.DELETE, call -> new ApplicationCommand.Delete(call.parameter(NAME))));
    }

    private RegisteredApplications list(ApiCall<KeyFilter> call) {
        KeyFilter filter = call.request();
        ApplicationAuthority authority =
                new ApplicationAuthority(call.caller(), AdminOperation.APPLICATION_LIST_REGISTERED);
        Attributes key = parsed(() -> known(filter));
        return serve(service -> {
            ApplicationRegistry registry = service.read();
            GrantedTokens tokens = GrantedTokens.read(
                    access,
                    registry.applications().stream()
                            .flatMap(it -> it.policy().grants().stream())
                            .toList());
            List<ApplicationEntry> entries = new ArrayList<>();
            for (RegisteredApplication application : registry.applications()) {
                List<Grant> grants = application.policy().grants().stream()
                        .filter(grant -> mayCover(grant, filter.slot(), key))
                        .toList();
                if (authority.covers(application)
                        && (!grants.isEmpty() || filter.equals(new KeyFilter(null, null, null)))) {
                    entries.add(ApplicationEntries.of(application, grants, tokens, null, null));
                }
            }
            entries.sort(Comparator.comparing(ApplicationEntry::name));
            return new RegisteredApplications(entries);
        });
    }

    private static Attributes known(KeyFilter filter) {
        Integer slot = filter.slot();
        if (slot != null && (slot < 0 || slot >= SlotId.MAX_SLOTS)) {
            throw new IllegalArgumentException("there is no slot " + slot);
        }
        Attributes.Builder key = Attributes.builder();
        String label = filter.keyLabel();
        if (label != null) {
            key.put(AttributeType.LABEL, Octets.wrap(label.getBytes(StandardCharsets.UTF_8)));
        }
        String id = filter.keyId();
        if (id != null) {
            key.put(AttributeType.ID, Octets.ofHex(id));
        }
        return key.build();
    }

    private static boolean mayCover(Grant grant, @Nullable Integer slot, Attributes key) {
        return (slot == null || grant.covers(new SlotId(slot)))
                && grant.keys().stream()
                        .allMatch(condition -> key.get(condition.type()).isEmpty() || condition.matches(key));
    }

    private ApplicationEntry show(ApiCall<ApplicationQuery> call) {
        return serve(service -> service.read()
                .find(call.parameter(NAME))
                .filter(new ApplicationAuthority(call.caller(), AdminOperation.APPLICATION_SHOW)::covers)
                .map(it -> ApplicationEntries.of(
                        it,
                        access,
                        it.revoked() ? null : ClientSettingsReader.read(access, it),
                        Boolean.TRUE.equals(call.request().keys())
                                ? GrantedKeySearch.of(access, call, it.policy())
                                : null))
                .orElseThrow(() -> Parameters.noSuch("application")));
    }

    private static ApplicationCommand create(NewApplication request) {
        return new ApplicationCommand.Create(
                request.name(),
                settings(new ApplicationChange(
                        request.description(),
                        request.interfaces(),
                        request.credentials(),
                        null,
                        request.limits(),
                        request.profile(),
                        request.selfRenewal())));
    }

    private static Settings settings(ApplicationChange request) {
        LimitSettings limits = Objects.requireNonNullElse(request.limits(), LimitSettings.NONE);
        return new Settings(
                request.description(),
                interfaces(request.interfaces()),
                credentials(request.addCredentials()),
                credentials(request.removeCredentials()),
                limits.connections(),
                limits.sessions(),
                limits.requestMegabytes(),
                limits.signaturesPerSecond(),
                limits.operationsPerSecond(),
                profile(request.profile()),
                request.selfRenewal());
    }

    private static @Nullable Set<ApplicationInterface> interfaces(@Nullable List<String> texts) {
        return texts == null ? null : ApplicationInterface.parseAll(texts);
    }

    private static @Nullable ClientProfile profile(@Nullable String text) {
        return text == null ? null : ClientProfile.parse(text);
    }

    private static List<Credential> credentials(@Nullable List<String> texts) {
        return texts == null
                ? List.of()
                : texts.stream()
                        .map(text -> Credential.parse(Objects.requireNonNullElse(text, "")))
                        .toList();
    }

    private Grant inExistingSlots(Grant grant) {
        int slots =
                access.ifServing(ServingServices::hsm).map(HsmService::slots).orElse(SlotId.MAX_SLOTS);
        if (!grant.slots().isAll() && grant.slots().numbers().getLast() >= slots) {
            throw new IllegalArgumentException("the cluster has the slots 0 to " + (slots - 1));
        }
        return grant;
    }

    /** @param command throws {@link IllegalArgumentException} if the request is invalid */
    <Q extends Record> Route<Q, ApplicationChanged> change(
            Endpoint<Q, ApplicationChanged> endpoint, Function<ApiCall<Q>, ApplicationCommand> command) {
        AdminOperation operation = endpoint.operation();
        return Route.of(
                        endpoint,
                        call -> execute(
                                operation,
                                meetingNoStranger(parsed(() -> command.apply(call)), call),
                                call,
                                () -> describe(parsed(() -> command.apply(call)), call)))
                .describedBy(call -> describe(meetingNoStranger(parsed(() -> command.apply(call)), call), call))
                .assessedBy(call -> new ApplicationAuthority(call.caller(), operation)
                        .impact(serve(ApplicationService::read), parsed(() -> command.apply(call))));
    }

    /** A refusal says whose a key is, so this must come after the check that the caller may manage its token. */
    private ApplicationCommand meetingNoStranger(ApplicationCommand command, ApiCall<?> call) {
        return command instanceof ApplicationCommand.AddGrant(String name, Grant grant)
                ? new ApplicationCommand.AddGrant(name, PlantedKeyCheck.checked(access, call, name, grant))
                : command;
    }

    private ChangeSummary describe(ApplicationCommand command, ApiCall<?> call) {
        return RegistryWording.of(access, accepting(command), command, call.deadlineNanos());
    }

    /** The current registry, if it would accept the command. */
    ApplicationRegistry accepting(ApplicationCommand command) {
        ApplicationRegistry registry = serve(ApplicationService::read);
        if (ApplicationService.check(registry, command) instanceof Decision.Refused refusal) {
            throw refused(refusal);
        }
        return registry;
    }

    /**
     * Says whether a registry still allows a call: the application may have got other grants or credentials since the
     * caller's roles and approvals were checked.
     */
    private Predicate<ApplicationRegistry> stillAllows(
            AdminOperation operation, ApplicationCommand command, ApiCall<?> call, Supplier<ChangeSummary> summary) {
        ApprovalRules rules = access.local().approvalRules();
        Predicate<ApplicationRegistry> isCleared = now -> {
            // Deleting a token removes its roles and then its grants, and no grant may slip in after that.
            ApiCall<?> current = command instanceof ApplicationCommand.AddGrant
                    ? ApprovalGate.confirmed(access, call, operation)
                    : call;
            return current.isClearedFor(
                    new ApplicationAuthority(current.caller(), operation).impact(now, command), rules);
        };
        if (call.clearance().approved().isEmpty()) {
            return isCleared;
        }
        String name = call.parameter(NAME);
        Optional<RegisteredApplication> approved =
                serve(ApplicationService::read).find(name);
        call.clearance().requireAsApproved(summary);
        return isCleared.and(now -> now.find(name).equals(approved));
    }

    /** @param summary what the command would do now, in the words that approvers were shown */
    ApplicationChanged execute(
            AdminOperation operation, ApplicationCommand command, ApiCall<?> call, Supplier<ChangeSummary> summary) {
        Predicate<ApplicationRegistry> isAllowed = stillAllows(operation, command, call, summary);
        String name = command instanceof ApplicationCommand.Create create ? create.name() : call.parameter(NAME);
        if (command instanceof ApplicationCommand.Revoke || command instanceof ApplicationCommand.Create) {
            // A temporary right names its application, and must not pass to the next one with that name.
            var _ = accepting(command);
            var _ = Refusals.ofApprovals(
                    access,
                    it -> it.denyAll(
                            request -> request.isFor(name), call.caller().id()));
        }
        return serve(service -> switch (service.change(
                command, call.caller().id().toString(), isAllowed)) {
            case Result.Refused(Decision.Refused refusal) -> throw refused(refusal);
            case Result.Changed(ApplicationRegistry registry, List<String> unconfirmed) -> {
                Optional<RegisteredApplication> application = registry.find(name)
                        .filter(_ -> !(command instanceof ApplicationCommand.SetIssuer
                                || command instanceof ApplicationCommand.RemoveIssuer));
                Boolean sessionsClosed = application
                        .filter(RegisteredApplication::revoked)
                        .map(it -> evict(it, call))
                        .orElse(null);
                yield new ApplicationChanged(
                        application
                                .map(it -> ApplicationEntries.of(it, access, null, null))
                                .orElse(null),
                        unconfirmed,
                        sessionsClosed,
                        words(unconfirmed, sessionsClosed) + hint(command, application, call));
            }
        });
    }

    private String hint(ApplicationCommand command, Optional<RegisteredApplication> application, ApiCall<?> call) {
        return command instanceof ApplicationCommand.AddGrant(String _, Grant grant)
                ? Stream.of(
                                GrantHint.of(access, call, grant),
                                application.flatMap(it -> GrantHint.ofApproval(it.policy(), grant)),
                                application.flatMap(it -> GrantHint.ofAttendedToken(access, it, grant)))
                        .flatMap(Optional::stream)
                        .map(hint -> " " + hint)
                        .collect(Collectors.joining())
                : "";
    }

    private boolean evict(RegisteredApplication application, ApiCall<?> call) {
        return access.ifServing(it -> new SessionEviction(
                        it.admin(),
                        new OperatorApplication(it.hsm(), call.caller().id()),
                        call.deadlineNanos()))
                .map(eviction -> eviction.evict(application))
                .orElse(false);
    }

    static String words(List<String> unconfirmed, @Nullable Boolean sessionsClosed) {
        String nodes = unconfirmed.isEmpty()
                ? "The change is in effect on all nodes."
                : "Not confirmed by " + String.join(", ", unconfirmed)
                        + ". A node that has not received the change stops using keys within "
                        + ApplicationService.VALIDITY.toSeconds() + " seconds.";
        return Boolean.FALSE.equals(sessionsClosed)
                ? nodes + " Not every token has confirmed the end of the sessions; revoke the application again."
                : nodes;
    }

    private static <T> T parsed(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("Invalid request: " + e.getMessage() + ".");
        }
    }

    private static Refusal refused(Decision.Refused refusal) {
        ProblemKind kind = switch (refusal.reason()) {
            case INVALID -> ProblemKind.MALFORMED_REQUEST;
            case NOT_FOUND -> ProblemKind.NOT_FOUND;
            case CONFLICT -> ProblemKind.CONFLICT;
            case FULL -> ProblemKind.FULL;
        };
        return new Refusal(kind, refusal.message());
    }

    <R> R serve(Step<R> step) {
        try {
            return step.with(access.serving().applications());
        } catch (UnavailableException e) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "Applications are unavailable: " + e.getMessage() + ".");
        }
    }
}
