package io.craton.hsm.ops.route.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChanged;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationQuery;
import io.craton.hsm.ops.api.application.ApplicationApi.GrantRequest;
import io.craton.hsm.ops.api.application.ApplicationApi.KeyFilter;
import io.craton.hsm.ops.api.application.ApplicationApi.NewApplication;
import io.craton.hsm.ops.api.application.ApplicationApi.RegisteredApplications;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.BlankRequest;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.TokenDeletionResource;
import io.craton.hsm.ops.route.token.UnattendedResource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real service on two nodes. */
class RegistryResourceTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<Runnable> LISTENERS = new CopyOnWriteArrayList<>();

    private static AgreedCluster cluster;
    private static ApplicationService first;
    private static ApplicationService second;

    private final Fixture fixture = new Fixture();
    private final List<Route<?, ?>> routes = new RegistryResource(fixture).routes();

    RegistryResourceTest() {
        fixture.applications = first;
        fixture.role = Role.SECURITY_OFFICER;
    }

    @BeforeAll
    static void startBoth(@TempDir Path folder) throws UnavailableException {
        cluster = new AgreedCluster(folder, List.of(ApplicationService.KIND));
        first = start("n1");
        second = start("n2");
        await().atMost(PATIENCE).ignoreExceptions().until(() -> second.read().equals(ApplicationRegistry.BLANK));
        first.change(creation("listed", "user:www"), "anne");
        first.change(new ApplicationCommand.AddGrant("listed", Grant.parse("slot=0 keys=all")), "anne");
    }

    private static ApplicationCommand creation(String name, String credential) {
        return new ApplicationCommand.Create(
                name,
                ApplicationCommand.Settings.of(
                        Set.of(ApplicationInterface.PKCS11), List.of(Credential.parse(credential))));
    }

    private static ApplicationService start(String name) {
        AgreedCluster.Node node = cluster.node(name);
        return new ApplicationService(
                node.system(),
                node.consensus(),
                node.states(),
                ClusterKey.of(new byte[ClusterKey.BYTES]),
                listener -> {
                    LISTENERS.add(listener);
                    return () -> LISTENERS.remove(listener);
                },
                _ -> {},
                Clock.systemUTC());
    }

    @Test
    void aDeletedTokenLeavesNoGrantsToTheNextTokenInItsSlot() throws UnavailableException {
        fixture.node.initialize(new SlotId(1), "payments");
        fixture.admin.allSlotsAnswer = true;
        first.change(creation("payer", "cn:payer"), "anne");
        first.change(new ApplicationCommand.AddGrant("payer", Grant.parse("slot=0,1 keys=all allow=use")), "anne");
        List<Route<?, ?>> recovery = new TokenDeletionResource(fixture).routes();
        String path = "/api/v1/tokens/{token}/blank";
        String serial = fixture.node.token(new SlotId(1)).view().serial();

        Fixture.assertRefused(
                fixture.call(recovery, "POST", path, new BlankRequest("00"), "slot", "1"), 422, "ARGUMENTS_BAD");
        assertThat(first.read().find("payer").orElseThrow().policy().sees(new SlotId(1)))
                .isTrue();
        Fixture.value(fixture.call(recovery, "POST", path, new BlankRequest(serial), "slot", "1"), Empty.class);

        assertThat(first.read().find("payer").orElseThrow().policy().grants())
                .containsExactly(Grant.parse("slot=0 keys=all allow=use"));
    }

    @Test
    void refusesARevocationThatARestoreCouldNotReadFromTheAuditLog() {
        JsonCaller api = new JsonCaller(routes, new MemoryTrail().operators());
        Operator sam = new Operator(
                new OperatorId("certificate", "sam"), Set.of(Role.SECURITY_OFFICER), SecondFactorUse.NOT_REQUIRED);
        String credentials = IntStream.range(0, 5)
                .mapToObj(i -> "\"cn:" + "x".repeat(500) + i + "\"")
                .collect(Collectors.joining(","));

        JsonCaller.Reply reply = api.ask(
                new RouteCaller.Caller(sam, "192.0.2.1"),
                AdminOperation.APPLICATION_SET,
                Map.of("name", "listed"),
                Map.of(),
                ("{\"removeCredentials\":[" + credentials + "]}").getBytes(StandardCharsets.UTF_8));

        assertThat(KeyFixture.refusal(reply)).contains("removeCredentials is too long for the audit log");
    }

    @Test
    void refusesToStoreAPastedSecret() throws UnavailableException {
        JsonCaller api = new JsonCaller(routes, new MemoryTrail().operators());
        Operator sam = new Operator(
                new OperatorId("certificate", "sam"), Set.of(Role.SECURITY_OFFICER), SecondFactorUse.NOT_REQUIRED);
        String token = "craton_api_0123456789abcdef_" + "5e".repeat(32);
        ApplicationRegistry before = first.read();

        for (String body : List.of(
                "{\"removeCredentials\":[\"token:" + token + "\"]}",
                "{\"addCredentials\":[\"cn:" + token + "\"]}",
                "{\"description\":\"uses " + token + "\"}")) {
            JsonCaller.Reply reply = api.ask(
                    new RouteCaller.Caller(sam, "192.0.2.1"),
                    AdminOperation.APPLICATION_SET,
                    Map.of("name", "listed"),
                    Map.of(),
                    body.getBytes(StandardCharsets.UTF_8));

            assertThat(KeyFixture.refusal(reply))
                    .contains("contains an API token")
                    .doesNotContain("5e5e");
        }
        assertThat(first.read()).isEqualTo(before);
    }

    @Test
    void acceptsAGrantThatMatchesNoKeyWithAHint() {
        SlotId slot = new SlotId(1);
        fixture.node.initialize(slot, "payments");
        fixture.admin.allSlotsAnswer = true;
        OperatorApplication owner = new OperatorApplication(fixture.hsm, new OperatorId("test", "owner"));
        Supplier<Call> calls =
                () -> owner.next(Principal.operator("test:owner"), System.nanoTime() + PATIENCE.toNanos());
        Template object = Template.of(Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, false)
                .put(AttributeType.LABEL, Octets.ofHex("777777"))
                .build());
        assertThat(fixture.hsm
                        .ask(calls.get(), new HsmRequest.OpenSession(slot, true))
                        .flatMap(session -> fixture.hsm.ask(calls.get(), new HsmRequest.CreateObject(session, object)))
                        .isDone())
                .isTrue();
        changed(AdminOperation.APPLICATION_CREATE, named("hinted"), "");
        UnaryOperator<String> grant =
                text -> changed(AdminOperation.APPLICATION_GRANT, new GrantRequest(text), "hinted")
                        .words();

        // A busy machine may miss the time for a hint.
        for (String text : List.of("slot=1 label=wwww", "slot=1 label=x*", "slot=0 label=www")) {
            await().atMost(PATIENCE).until(() -> grant.apply(text).contains("No key matches this grant"));
        }
        assertThat(grant.apply("slot=1 label=www")).doesNotContain("matches");
        assertThat(grant.apply("slot=all label=w*")).doesNotContain("matches");
    }

    @Test
    void grantsNameTheirTokensAndAnApprovalHoldsOnlyForThese() throws UnavailableException {
        create("named", "slot=0,1 label=www");
        Grant both = Grant.parse("slot=0,1 label=www");
        ApplicationCommand add = new ApplicationCommand.AddGrant("named", Grant.parse("slot=1 label=other"));
        ApplicationCommand remove = new ApplicationCommand.RemoveGrant("named", both);

        ChangeSummary removal = summary(remove);
        assertThat(removal.words()).endsWith(" and the token in slot 1");
        assertThatThrownBy(() -> summary(add)).hasMessageContaining("does not answer");
        assertThatThrownBy(() -> summary(new ApplicationCommand.AddGrant("named", Grant.parse("slot=63 keys=all"))))
                .hasMessage("There is no slot 63.");

        fixture.admin.allSlotsAnswer = true;
        ChangeSummary ofEmptySlot = summary(add);
        assertThat(ofEmptySlot.words()).endsWith(" in the empty slot 1");
        fixture.node.initialize(new SlotId(1), "payments");

        assertThat(summary(add).words()).endsWith(" in token \"payments\"");
        assertThat(summary(add).basis()).isNotEqualTo(ofEmptySlot.basis());
        assertThat(summary(remove).basis()).isEqualTo(removal.basis());
        await().atMost(PATIENCE)
                .until(() -> Fixture.value(
                                call(AdminOperation.APPLICATION_SHOW, new ApplicationQuery(null), "named"),
                                ApplicationEntry.class)
                        .grants()
                        .getFirst()
                        .words()
                        .endsWith("token \"payments\""));
    }

    private ChangeSummary summary(ApplicationCommand command) throws UnavailableException {
        return RegistryWording.of(fixture, first.read(), command, System.nanoTime() + PATIENCE.toNanos());
    }

    @Test
    void setsRevokesAndRemovesThePinOfAnApplication() throws UnavailableException {
        SlotId slot = new SlotId(1);
        fixture.node.initialize(slot, "payments");
        fixture.admin.allSlotsAnswer = true;
        first.change(creation("till", "cn:till"), "anne");
        UnattendedApi.ApplicationRequest till = new UnattendedApi.ApplicationRequest("till");

        Fixture.assertRefused(setPin("till"), 409, null);
        Fixture.assertRefused(
                onToken(AdminOperation.TOKEN_SET_UNATTENDED, new UnattendedApi.ModeRequest(true, Fixture.pin("wrong"))),
                422,
                "PIN_INCORRECT");
        Fixture.value(
                onToken(AdminOperation.TOKEN_SET_UNATTENDED, new UnattendedApi.ModeRequest(true, Fixture.pin("1234"))),
                TokenApi.TokenChanged.class);
        Fixture.assertRefused(setPin("nobody"), 404, null);
        Fixture.value(setPin("till"), TokenApi.TokenChanged.class);
        assertThat(pins()).containsExactly("till: set");
        assertThat(fixture.node.token(slot).applications()).isZero();

        Fixture.value(onToken(AdminOperation.PIN_REVOKE, till), TokenApi.TokenChanged.class);
        assertThat(pins()).containsExactly("till: revoked");
        Fixture.value(onToken(AdminOperation.PIN_REMOVE, till), TokenApi.TokenChanged.class);
        Fixture.assertRefused(onToken(AdminOperation.PIN_REMOVE, till), 404, null);

        Fixture.value(setPin("till"), TokenApi.TokenChanged.class);
        Fixture.value(call(AdminOperation.APPLICATION_REVOKE, new Empty(), "till"), ApplicationChanged.class);
        assertThat(pins()).isEmpty();
        first.change(new ApplicationCommand.Delete("till"), "anne");
    }

    private RouteResult<?> setPin(String application) {
        return onToken(
                AdminOperation.PIN_SET,
                new UnattendedApi.NewPinRequest(application, Fixture.pin("1234"), Fixture.pin("own-pin-1")));
    }

    private List<String> pins() {
        SlotView view = Fixture.value(onToken(AdminOperation.TOKEN_SHOW, new Empty()), SlotView.class);
        return Objects.requireNonNull(view.token()).applicationPins().stream()
                .map(pin -> pin.application() + ": " + pin.words())
                .toList();
    }

    private RouteResult<?> onToken(AdminOperation operation, Record request) {
        List<Route<?, ?>> ofTokens = Stream.concat(
                        new UnattendedResource(fixture).routes().stream(), new SlotResource(fixture).routes().stream())
                .toList();
        return fixture.call(ofTokens, operation.method().name(), operation.path(), request, "slot", "1");
    }

    @AfterEach
    void closeFixture() {
        fixture.close();
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
        cluster.close();
    }

    private RouteResult<?> call(AdminOperation operation, Record request, String name) {
        return fixture.call(routes, operation.method().name(), operation.path(), request, "name", name);
    }

    private ApplicationChanged changed(AdminOperation operation, Record request, String name) {
        return Fixture.value(call(operation, request, name), ApplicationChanged.class);
    }

    private static NewApplication named(String name, String... credentials) {
        return new NewApplication(name, null, List.of("pkcs11"), List.of(credentials), null, null);
    }

    private void create(String name, String grant) {
        changed(AdminOperation.APPLICATION_CREATE, named(name, "cn:" + name), "");
        changed(AdminOperation.APPLICATION_GRANT, new GrantRequest(grant), name);
    }

    private List<String> listed(KeyFilter filter) {
        return Fixture.value(call(AdminOperation.APPLICATION_LIST_REGISTERED, filter, ""), RegisteredApplications.class)
                .applications()
                .stream()
                .map(ApplicationEntry::name)
                .toList();
    }

    @Test
    void setsAndShowsInterfacesAndAnApprovedGrantHoldsOnlyForThem() throws UnavailableException {
        ApplicationCommand grant = new ApplicationCommand.AddGrant("moving", Grant.parse("slot=0 label=root"));
        fixture.node.initialize(new SlotId(0), "demo");
        create("moving", "slot=0 label=moving");
        ChangeSummary approved = summary(grant);

        changed(AdminOperation.APPLICATION_SET, withInterfaces("kmip", "aws-xks"), "moving");

        ApplicationEntry shown = Fixture.value(
                call(AdminOperation.APPLICATION_SHOW, new ApplicationQuery(null), "moving"), ApplicationEntry.class);
        assertThat(shown.interfaces()).containsExactly("aws-xks", "kmip");
        assertThat(Objects.requireNonNull(shown.settings()).interfaces())
                .extracting(ClientSettings.InterfaceSettings::name)
                .containsExactly("aws-xks", "kmip");
        assertThat(summary(grant)).isNotEqualTo(approved);
        Fixture.assertRefused(call(AdminOperation.APPLICATION_SET, withInterfaces(), "moving"), 400, null);
        Fixture.assertRefused(call(AdminOperation.APPLICATION_SET, withInterfaces("all"), "moving"), 400, null);
    }

    private static ApplicationChange withInterfaces(String... interfaces) {
        return new ApplicationChange(null, List.of(interfaces), null, null, null, null, null);
    }

    @Test
    void aNodeThatConfirmsAChangeHasItInEffect() {
        create("mail", "slot=0 label=dkim");
        // A busy machine may miss the time for a confirmation. Repeating a revocation asks again.
        await().atMost(PATIENCE)
                .until(() -> changed(AdminOperation.APPLICATION_REVOKE, new Empty(), "mail")
                        .unconfirmedNodes()
                        .isEmpty());
        assertThat(second.current().find("mail").orElseThrow().revoked()).isTrue();
    }

    @Test
    void theReplyNamesANodeThatIsCutOffWhichCatchesUpLater() {
        create("lost", "slot=0 label=lost");
        cluster.consensus().cut("n2");
        try {
            ApplicationChanged revoked = changed(AdminOperation.APPLICATION_REVOKE, new Empty(), "lost");
            assertThat(revoked.unconfirmedNodes()).contains("n2");
            assertThat(revoked.words()).contains("Not confirmed by", "n2", "8 seconds");
        } finally {
            cluster.consensus().heal("n2");
        }
        await().atMost(PATIENCE)
                .until(() -> second.current()
                        .find("lost")
                        .filter(RegisteredApplication::revoked)
                        .isPresent());
    }

    @Test
    void aRevocationClosesSessionsThatNoGatewayKnows() {
        SlotId slot = new SlotId(0);
        var _ = InMemoryNode.withDemoToken();
        fixture.admin.allSlotsAnswer = true;
        create("orphan", "slot=0 keys=all");
        long generation = await().atMost(PATIENCE)
                .until(() -> first.current().find("orphan"), Optional::isPresent)
                .orElseThrow()
                .generation();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        ApplicationId own =
                fixture.hsm.admit(new Peer.Named("orphan", "", generation)).application();
        ApplicationId other = fixture.hsm.admit(new Peer.Named("other", "")).application();
        for (ApplicationId process : List.of(own, other)) {
            assertThat(fixture.hsm.ask(
                            new Call(
                                    Principal.application("test", AccessPolicy.UNRESTRICTED),
                                    process,
                                    1,
                                    1,
                                    deadline,
                                    0),
                            new HsmRequest.OpenSession(slot, false)))
                    .isInstanceOf(Outcome.Done.class);
        }

        assertThat(changed(AdminOperation.APPLICATION_REVOKE, new Empty(), "orphan")
                        .sessionsClosed())
                .isTrue();

        assertThat(fixture.admin
                        .applications(slot, Optional.empty(), 10, deadline)
                        .map(page -> page.entries().stream()
                                .filter(it -> it.sessions() > 0)
                                .map(it -> it.application())
                                .toList()))
                .isEqualTo(Outcome.done(List.of(other)));
    }

    @Test
    void deletingAnApplicationWidensAccessOnlyIfAnotherWouldAdmitItsClients() throws UnavailableException {
        changed(AdminOperation.APPLICATION_CREATE, named("stolen", "subject:CN=shop,O=Example"), "");
        changed(AdminOperation.APPLICATION_REVOKE, new Empty(), "stolen");
        Operator officer = new Operator(
                new OperatorId("certificate", "anne"),
                Roles.of(Set.of(Role.SECURITY_OFFICER)),
                Operator.SecondFactorUse.NOT_REQUIRED,
                Membership.UNKNOWN);
        ApplicationAuthority authority = new ApplicationAuthority(officer, AdminOperation.APPLICATION_DELETE);
        ApprovalRules rules = ApprovalRules.of(ApprovalPreset.TWO_PERSON);
        ApplicationCommand delete = new ApplicationCommand.Delete("stolen");
        assertThat(authority.impact(first.read(), delete).approvals(rules, officer))
                .isZero();

        create("shop", "slot=0 label=shop");

        assertThat(authority.impact(first.read(), delete).approvals(rules, officer))
                .isPositive();
    }

    @Test
    void listsTheApplicationsWhoseGrantsMayCoverAKey() {
        create("by-prefix", "slot=1 label=tls-*");
        create("by-id", "slot=1 id=0a");
        create("elsewhere", "slot=1 label=ssh");
        assertThat(listed(new KeyFilter(1, "tls-www", null))).containsExactly("by-id", "by-prefix");
        assertThat(listed(new KeyFilter(1, "tls-www", "0b"))).containsExactly("by-prefix");
        assertThat(listed(new KeyFilter(0, "tls-www", null))).contains("listed").doesNotContain("by-prefix");
        Fixture.assertRefused(
                call(AdminOperation.APPLICATION_LIST_REGISTERED, new KeyFilter(1, null, "xyz"), ""), 400, null);
    }

    @Test
    void refusesInvalidRequests() {
        Fixture.assertRefused(call(AdminOperation.APPLICATION_CREATE, named("x", "web"), ""), 400, null);
        Fixture.assertRefused(call(AdminOperation.APPLICATION_CREATE, named("x", "user:www"), ""), 409, null);
        Fixture.assertRefused(call(AdminOperation.APPLICATION_GRANT, new GrantRequest("slot=0"), "listed"), 400, null);
        Fixture.assertRefused(
                call(AdminOperation.APPLICATION_GRANT, new GrantRequest("slot=2 keys=all"), "listed"), 400, null);
        Fixture.assertRefused(call(AdminOperation.APPLICATION_REVOKE, new Empty(), "unknown"), 404, null);
    }

    @Test
    void anApprovedGrantDoesNotApplyToALaterApplicationOfTheSameName() throws UnavailableException {
        ApplicationCommand grant = new ApplicationCommand.AddGrant("twice", Grant.parse("slot=0 label=root"));
        fixture.node.initialize(new SlotId(0), "demo");
        create("twice", "slot=0 label=twice");
        ChangeSummary approved = summary(grant);
        assertThat(approved.words())
                .isEqualTo("Grant application \"twice\" (certificate with common name twice; for pkcs11): Use keys with"
                        + " label \"root\" in token \"demo\"");

        changed(AdminOperation.APPLICATION_REVOKE, new Empty(), "twice");
        create("twice", "slot=0 label=twice");

        assertThat(summary(grant)).isNotEqualTo(approved);
    }
}
