package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.core.admin.AdminOperation.APPROVAL_LIST;
import static io.craton.hsm.core.admin.AdminOperation.APPROVAL_RULE_SET;
import static io.craton.hsm.core.admin.AdminOperation.OPERATOR_CERTIFICATE_CREATE;
import static io.craton.hsm.core.admin.AdminOperation.OPERATOR_CERTIFICATE_REVOKE;
import static io.craton.hsm.core.admin.AdminOperation.ROLE_GRANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.auth.Authenticator.Identification;
import io.craton.hsm.auth.Credentials;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.http.RouteCaller.Caller;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.HandshakeTrust;
import io.craton.hsm.ops.operators.MemorySettings;
import io.craton.hsm.ops.operators.OperatorCertificateService;
import io.craton.hsm.ops.operators.OperatorSettingsService.Following;
import io.craton.hsm.ops.route.SettingsNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Enrolling and revoking through the API. The tests share one registry, so each uses its own names. */
@Tag("full")
class OperatorCertificateTest {
    private static final String CLIENT = "extendedKeyUsage=clientAuth";
    private static final Caller BREAK_GLASS =
            new Caller(new Operator(BreakGlass.ID, BreakGlass.ROLES, Operator.SecondFactorUse.EXEMPT), "192.0.2.2");

    private static AgreedCluster cluster;

    @TempDir
    Path directory;

    private final MemorySettings store = new MemorySettings();
    private TestAuthority authority;
    private NodeFiles files;
    private SettingsNode node;
    private Following following;

    @BeforeAll
    static void startCluster(@TempDir Path folder) {
        cluster = new AgreedCluster(folder, List.of(OperatorCertificateService.KIND));
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void start() throws Exception {
        authority = TestAuthority.create(directory, "operators", "Craton HSM operators CA");
        files = new NodeFiles(directory)
                .with("admin.port", "7100")
                .with("admin.operators.authorities", "\"" + authority.certificate() + "\"")
                .with("admin.operators.revocation-lists", "none")
                .with("admin.operators.roles", """
                    [{group = "ou=officers", roles = [security-officer]}, {group = "ou=viewers", roles = [viewer]},
                     {group = "ou=crypto", roles = [crypto-officer]},
                     {group = "ou=approvers", roles = [approver, security-officer]}]\
                    """);
        node = new SettingsNode(files, authority, store);
        following = follow(node.settings.certificates(), "n1");
    }

    private Following follow(OperatorCertificateService service, String name) {
        return service.follow(cluster.node(name).states(), _ -> () -> {});
    }

    @AfterEach
    void stop() {
        following.close();
        node.close();
    }

    @Test
    void trustsACertificateOnEveryNodeFromItsEnrolmentUntilItsRevocation() throws Exception {
        Path monitor = selfSigned("/CN=monitor/OU=viewers");
        OperatorCertificateService other =
                new OperatorCertificateService(Files.createDirectory(directory.resolve("n2")));
        try (Following _ = follow(other, "n2")) {
            assertThat(isAccepted(monitor)).isFalse();

            assertStatus(200, enrol(olga(), "monitor", monitor));
            assertThat(isAccepted(monitor)).isTrue();
            assertThat(isAccepted(selfSigned("/CN=monitor/OU=viewers"))).isFalse();
            await().atMost(Duration.ofMinutes(1)).until(() -> other.isEnrolled(parse(monitor)));

            assertStatus(200, node.post(olga(), OPERATOR_CERTIFICATE_REVOKE, "{'name':'MONITOR'}"));
            assertThat(isAccepted(monitor)).isFalse();
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            other.current().find(parse(monitor)).orElseThrow().revoked());
        }
        assertStatus(409, enrol(BREAK_GLASS, "monitor", monitor));
        Path replacement = selfSigned("/CN=monitor/OU=viewers");
        assertStatus(200, enrol(BREAK_GLASS, "monitor", replacement));
        assertThat(isAccepted(replacement)).isTrue();
    }

    @Test
    void decidesAgainWithTheLatestRegistryBeforeItRefuses() throws Exception {
        assertStatus(200, enrol(olga(), "early", selfSigned("/CN=early/OU=viewers")));
        AtomicBoolean isFirst = new AtomicBoolean(true);

        var changed = OperatorCertificateResource.change(node.settings, _ -> {
            if (isFirst.getAndSet(false)) {
                throw Refusal.conflict("Decided with the registry that this node remembers.");
            }
            return new Change<>(List.of(), new CertificateApi.CertificatesChanged("olga", "", "Decided again."));
        });

        assertThat(changed.words()).isEqualTo("Decided again.");
    }

    @Test
    void revokesACertificateOfTheCaBySerialNumberAndRemembersItWithoutTheCluster() throws Exception {
        X509Certificate lost = node.holder("lena", "viewers").chain().getFirst();
        Path kept = authority.issueIn("lena", "viewers").certificate();
        String serial = "00" + lost.getSerialNumber().toString(16);

        assertStatus(200, node.post(olga(), OPERATOR_CERTIFICATE_REVOKE, Map.of("name", "lena", "serial", serial)));
        assertStatus(400, node.post(olga(), OPERATOR_CERTIFICATE_REVOKE, "{'name':'lena','serial':''}"));
        stop();
        node = new SettingsNode(files, authority, store);

        assertThat(isAccepted(lost)).isFalse();
        assertThat(isAccepted(kept)).isTrue();
    }

    @Test
    void needsAnApprovalForPermissionsThatTheOfficerLacks() throws Exception {
        Path carl = selfSigned("/CN=carl/OU=crypto");

        assertStatus(202, enrol(olga(), "carl", carl));
        assertThat(isAccepted(carl)).isFalse();
        assertThat(node.get(anne(), APPROVAL_LIST)
                        .at("/approvals/0/description")
                        .asText())
                .startsWith("Enrol a certificate for operator \"carl\" as crypto-officer until ");
        assertThat(node.get(anne(), APPROVAL_LIST).at("/approvals/0/request").asText())
                .contains("not a fingerprint: sha256:");
        assertThat(node.get(anne(), APPROVAL_LIST).path("approvable")).hasSize(1);
        assertThat(node.get(node.holder("carl", "approvers"), APPROVAL_LIST).path("approvable"))
                .isEmpty();

        assertStatus(200, node.approve(anne()));
        await().atMost(Duration.ofMinutes(1)).until(() -> isAccepted(carl));
    }

    @Test
    void anOfficerCannotGainRolesOrVotesThroughASecondIdentity() throws Exception {
        assertStatus(202, enrol(olga(), "twin", selfSigned("/CN=twin/OU=officers")));
        assertStatus(202, enrol(anne(), "twin", selfSigned("/CN=twin/OU=approvers")));
        assertStatus(200, enrol(olga(), "puppet", selfSigned("/CN=puppet/OU=viewers/OU=later")));
        assertStatus(
                202,
                node.post(olga(), ROLE_GRANT, "{'provider':'certificate','name':'puppet','roles':['crypto-officer']}"));
        assertStatus(
                202,
                node.post(
                        olga(),
                        ROLE_GRANT,
                        "{'provider':'certificate','group':'ou=later','roles':['security-officer']}"));

        assertStatus(200, node.post(BREAK_GLASS, APPROVAL_RULE_SET, OperatorSettingsTest.rule("override", 2)));
        assertStatus(202, enrol(olga(), "third", selfSigned("/CN=third/OU=officers")));
        assertThat(node.get(olga(), APPROVAL_LIST).findValuesAsText("needed")).contains("2");
    }

    @Test
    void anApprovedGrantReachesNoCertificateThatItsApproverWasNotToldOf() throws Exception {
        Caller olga = olga();
        Map<String, String> late =
                Map.of("name", "late", "certificate", Files.readString(selfSigned("/CN=late/OU=viewers/OU=team")));
        enrolled("tina", "/OU=viewers/OU=team");
        assertThat(node.post(olga, ROLE_GRANT, "{'provider':'certificate','group':'ou=team','roles':['approver']}")
                        .toString())
                .contains("the enrolled certificates of \"tina\"");
        store.beforeCommit = () -> assertStatus(200, node.post(olga, OPERATOR_CERTIFICATE_CREATE, late));

        assertThat(node.approve(anne()).toString()).contains("came first");
        assertThat(node.holder("tina", "team").operator().roles()).isEmpty();
    }

    @Test
    void anEnrolmentIsDecidedAgainAfterAFence() throws Exception {
        OperatorCertificateService certificates = node.settings.certificates();
        AtomicLong decisions = new AtomicLong();

        long committed = certificates.change(_ -> {
            if (decisions.incrementAndGet() == 1) {
                certificates.fence();
            }
            return new AgreedState.Change<>(List.of(new CertificateEvent.Renewed()), decisions.get());
        });

        assertThat(committed).isGreaterThan(1);
    }

    @Test
    void anOfficerCannotTakeTheNameOfAnotherOperatorAlone() throws Exception {
        assertStatus(200, enrol(olga(), "vera", selfSigned("/CN=vera/OU=viewers")));

        assertStatus(202, enrol(olga(), "Vera", selfSigned("/CN=Vera/OU=viewers")));
        assertStatus(403, enrol(olga(), "break-glass", selfSigned("/CN=break-glass/OU=viewers")));
        assertStatus(400, enrol(olga(), "harmless", selfSigned("/CN=anne/OU=viewers")));
    }

    @Test
    void anOfficerRenewsTheirOwnCertificateButAddsNoGroup() throws Exception {
        Caller rita = enrolled("rita", "/OU=officers");

        assertStatus(403, enrol(rita, "rita", selfSigned("/CN=rita/OU=officers/OU=crypto")));
        assertStatus(403, enrol(rita, "rita", selfSigned("/CN=rita/OU=officers/OU=unassigned")));
        assertStatus(200, enrol(rita, "rita", selfSigned("/CN=rita/OU=officers")));
    }

    @Test
    void anOfficerCannotEscapeTheRevocationListOfTheirCa() throws Exception {
        assertStatus(403, enrol(node.holder("lars", "officers"), "lars", selfSigned("/CN=lars/OU=officers")));
    }

    @Test
    void anyOperatorRenewsTheirOwnCertificateWithoutTheCaButChangesNothingElse() throws Exception {
        Caller wanda = node.holder("wanda", "viewers");
        assertStatus(403, renew(wanda, "wanda", selfSigned("/OU=officers/CN=wanda")));
        assertStatus(403, renew(wanda, "wanda", selfSigned("/OU=viewers/OU=unassigned/CN=wanda")));
        assertStatus(403, renew(wanda, "vick", selfSigned("/OU=viewers/CN=vick")));

        for (int i = 0; i < ClientCertificateResource.MAX_VALID_PER_OPERATOR; i++) {
            Path renewed = selfSigned("/OU=viewers/CN=wanda");
            assertStatus(200, renew(wanda, "wanda", renewed));
            wanda = node.holder(List.of(parse(renewed)));
        }

        assertThat(renew(wanda, "wanda", selfSigned("/OU=viewers/CN=wanda")).toString())
                .contains("too many valid ones");
    }

    @Test
    void aRenewedCertificateEndsWithTheCertificateOrTheCaThatItCameFrom() throws Exception {
        Path issued = authority.issueIn("ruth", "officers").certificate();
        Path first = selfSigned("/OU=officers/CN=ruth");
        Path second = selfSigned("/OU=officers/CN=ruth");
        assertStatus(200, renew(node.holder(List.of(parse(issued))), "ruth", first));
        assertStatus(200, enrol(node.holder(List.of(parse(first))), "ruth", second));
        assertThat(isAccepted(second)).isTrue();

        files = files.with("admin.operators.revocation-lists", "[\"" + authority.revoke(issued) + "\"]");
        assertThat(isAccepted(first)).isFalse();
        assertThat(isAccepted(second)).isFalse();

        files = files.with("admin.operators.revocation-lists", "none");
        TestAuthority next = TestAuthority.create(directory, "next");
        Files.write(authority.certificate(), Files.readAllBytes(next.certificate()));
        assertThat(isAccepted(second)).isFalse();

        // The running node has read the new CA, whose holders renew their certificates there.
        Caller external =
                node.holder(List.of(parse(next.issueIn("ruth", "officers").certificate())));
        assertStatus(403, renew(external, "ruth", selfSigned("/OU=officers/CN=ruth")));
    }

    @Test
    void revokingASerialNumberAlsoEndsOrNamesTheRenewals() throws Exception {
        X509Certificate stolen = node.holder("sven", "viewers").chain().getFirst();
        X509Certificate enrolled = enrolled("sven", "/OU=viewers").chain().getFirst();
        Path renewed = selfSigned("/OU=viewers/CN=sven");
        assertStatus(200, renew(node.holder(List.of(stolen)), "sven", renewed));

        Reply reply = node.post(
                olga(),
                OPERATOR_CERTIFICATE_REVOKE,
                Map.of("name", "sven", "serial", stolen.getSerialNumber().toString(16)));

        assertThat(isAccepted(renewed)).isFalse();
        assertThat(isAccepted(enrolled)).isTrue();
        assertThat(reply.toString()).contains("still has 1 valid enrolled certificate");
    }

    @ParameterizedTest
    @CsvSource({"false,0", "false,1", "false,2", "true,0", "true,1", "true,2"})
    void anySerialNumberEndsTheCertificatesBeforeAndAfterIt(boolean isFromCa, int named) throws Exception {
        String name = "line-" + isFromCa + named;
        Caller first = isFromCa ? node.holder(name, "viewers") : enrolled(name, "/OU=viewers");
        List<X509Certificate> line = new ArrayList<>(List.of(first.chain().getFirst()));
        X509Certificate separate = enrolled(name, "/OU=viewers").chain().getFirst();
        while (line.size() < 3) {
            Path renewed = selfSigned(isFromCa ? "/OU=viewers/CN=" + name : "/CN=" + name + "/OU=viewers");
            assertStatus(200, renew(node.holder(List.of(line.getLast())), name, renewed));
            line.add(parse(renewed));
        }
        assertThat(isAccepted(line.getLast())).isTrue();

        Reply reply = node.post(
                olga(),
                OPERATOR_CERTIFICATE_REVOKE,
                Map.of("name", name, "serial", line.get(named).getSerialNumber().toString(16)));

        for (X509Certificate certificate : line) {
            assertThat(isAccepted(certificate)).isFalse();
        }
        assertThat(isAccepted(separate)).isTrue();
        assertThat(reply.toString())
                .as("a restore needs the first serial number")
                .contains(line.getFirst().getSerialNumber().toString(16));
    }

    private Reply renew(Caller caller, String name, Path certificate) throws Exception {
        return node.post(
                caller,
                AdminOperation.OPERATOR_CERTIFICATE_RENEW,
                Map.of("name", name, "certificate", Files.readString(certificate)));
    }

    @Test
    void anOfficerCannotLeaveAGroupToGrantItRoles() throws Exception {
        Caller gina = enrolled("gina", "/OU=officers/OU=night");
        assertStatus(403, enrol(gina, "gina", selfSigned("/CN=gina/OU=officers")));

        Caller withoutGroup = node.holder("gina", "officers");
        String grant = "{'provider':'certificate','group':'%s','roles':['crypto-officer']}";
        assertStatus(403, node.post(withoutGroup, ROLE_GRANT, grant.formatted("subject=OU=night,OU=officers,CN=gina")));
        assertStatus(202, node.post(withoutGroup, ROLE_GRANT, grant.formatted("ou=night")));
    }

    @Test
    void noOneApprovesRolesForAGroupOfTheirOtherCertificate() throws Exception {
        enrolled("abel", "/OU=viewers/OU=day");
        assertStatus(200, node.post(BREAK_GLASS, APPROVAL_RULE_SET, OperatorSettingsTest.rule("operators", 1)));
        assertStatus(
                202,
                node.post(
                        olga(), ROLE_GRANT, "{'provider':'certificate','group':'ou=day','roles':['crypto-officer']}"));

        assertStatus(403, node.approve(node.holder("abel", "approvers")));
    }

    @Test
    void aSecondIdentityGetsNoRolesUnderARuleWithoutItsApprovals() throws Exception {
        Caller ada = node.holder("ada", "approvers", "crypto");
        assertStatus(202, enrol(ada, "double", selfSigned("/CN=double/OU=crypto")));
        assertStatus(200, enrol(ada, "sleeper", selfSigned("/CN=sleeper/OU=viewers")));
        assertStatus(200, node.post(BREAK_GLASS, APPROVAL_RULE_SET, OperatorSettingsTest.rule("override", 1)));

        assertStatus(
                202,
                node.post(ada, ROLE_GRANT, "{'provider':'certificate','name':'sleeper','roles':['crypto-officer']}"));
    }

    @Test
    void aRequestThatWasAdmittedBeforeARevocationChangesNothingAfterIt() throws Exception {
        Caller thief = enrolled("theo", "/OU=officers");
        Caller leaver = node.holder("lea", "officers");
        assertStatus(200, node.post(olga(), OPERATOR_CERTIFICATE_REVOKE, "{'name':'theo'}"));
        assertStatus(200, node.post(olga(), OPERATOR_CERTIFICATE_REVOKE, "{'name':'lea'}"));

        assertStatus(403, enrol(thief, "theo", selfSigned("/CN=theo/OU=officers")));
        assertStatus(403, node.post(leaver, ROLE_GRANT, "{'provider':'certificate','name':'x','roles':['viewer']}"));
    }

    private Caller enrolled(String name, String units) throws Exception {
        Path certificate = selfSigned("/CN=" + name + units);
        assertStatus(200, enrol(BREAK_GLASS, name, certificate));
        return node.holder(List.of(parse(certificate)));
    }

    @Test
    void refusesUnusableCertificatesAndPrivateKeys() throws Exception {
        assertStatus(400, enrol(olga(), "x", selfSigned("/CN=x/OU=viewers", 826, CLIENT)));
        assertStatus(400, enrol(olga(), "x", selfSigned("/CN=x/OU=viewers", 1, "extendedKeyUsage=serverAuth")));
        assertStatus(400, enrol(olga(), "x", authority.issueIn("x", "viewers").certificate()));
        assertStatus(409, enrol(olga(), "x", selfSigned("/CN=x/OU=mistyped")));
        Path withKey = selfSigned("/CN=x/OU=viewers");
        Files.writeString(withKey, Files.readString(withKey) + Files.readString(directory.resolve("last.key")));
        assertStatus(400, enrol(olga(), "x", withKey));
    }

    @Test
    void logsARefusedHandshakeAtMostOnceASecond() throws Exception {
        Path rex = selfSigned("/CN=rex/OU=viewers");
        AtomicLong nanos = new AtomicLong();
        HandshakeTrust trust = new HandshakeTrust(node.settings.certificates(), nanos::get);
        assertStatus(200, enrol(olga(), "rex", rex));
        assertThat(trust.test(parse(rex))).isTrue();
        assertStatus(200, node.post(olga(), OPERATOR_CERTIFICATE_REVOKE, "{'name':'rex'}"));
        Logger log = (Logger) LoggerFactory.getLogger(HandshakeTrust.class);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        log.addAppender(events);
        log.setLevel(Level.INFO);
        try {
            assertThat(trust.test(parse(rex))).isFalse();
            assertThat(trust.test(parse(rex))).isFalse();
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            assertThat(trust.test(parse(selfSigned("/CN=stranger")))).isFalse();
        } finally {
            log.setLevel(null);
            log.detachAppender(events);
        }
        assertThat(events.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        line -> assertThat(line).contains("CN=rex", "it is revoked"),
                        line -> assertThat(line).contains("CN=stranger", "not enrolled", "1 earlier"));
    }

    private Caller olga() {
        return node.holder("olga", "officers");
    }

    private Caller anne() {
        return node.holder("anne", "approvers");
    }

    private Reply enrol(Caller caller, String name, Path certificate) throws Exception {
        return node.post(
                caller,
                OPERATOR_CERTIFICATE_CREATE,
                Map.of("name", name, "certificate", Files.readString(certificate)));
    }

    private static void assertStatus(int expected, Reply reply) {
        assertThat(reply instanceof Reply.Refused refused ? refused.status() : 200)
                .as(reply.toString())
                .isEqualTo(expected);
    }

    private boolean isAccepted(Path certificate) throws Exception {
        return isAccepted(parse(certificate));
    }

    private boolean isAccepted(X509Certificate certificate) throws Exception {
        return CertificateProvider.of(files.load().admin().orElseThrow(), node.settings)
                        .authenticator()
                        .identify(new Credentials.ClientCertificate(List.of(certificate)))
                instanceof Identification.Identified;
    }

    private static X509Certificate parse(Path certificate) {
        return PemFiles.certificates(certificate).getFirst();
    }

    private Path selfSigned(String subject) throws Exception {
        return selfSigned(subject, 824, CLIENT);
    }

    private Path selfSigned(String subject, int days, String usage) throws Exception {
        Path file = Files.createTempFile(directory, "operator", ".pem");
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout last.key"
                + " -addext basicConstraints=CA:FALSE -addext %s -days %d -subj %s -out %s"
                        .formatted(usage, days, subject, file.getFileName());
        Process openssl = new ProcessBuilder(command.split(" "))
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(openssl.waitFor(1, TimeUnit.MINUTES) && openssl.exitValue() == 0)
                .isTrue();
        return file;
    }
}
