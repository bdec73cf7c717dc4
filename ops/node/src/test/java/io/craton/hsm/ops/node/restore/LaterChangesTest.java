package io.craton.hsm.ops.node.restore;

import static io.craton.hsm.core.audit.AuditAction.detail;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.Step;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.object.rules.Exemption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaterChangesTest {
    private static final Instant BACKUP = Instant.parse("2026-03-20T12:00:00Z");

    @TempDir
    private Path directory;

    private final StringBuilder log = new StringBuilder();
    private ChainHead head = ChainHead.before("n1");

    private void record(int minutes, String result, String operation, AuditAction.Detail... details) {
        record(minutes, result, AuditAction.of(operation, details), List.of());
    }

    private void record(int minutes, String result, AuditAction act, List<Step> steps) {
        ChainHead.Added added = head.add(new AuditEntry(
                BACKUP.plusSeconds(60L * minutes), new Actor.Person("certificate:sam", ""), act, result, "", steps));
        head = added.head();
        log.append(new String(added.line(), StandardCharsets.UTF_8)).append('\n');
    }

    private void done(int minutes, String operation, AuditAction.Detail... details) {
        record(minutes, AuditEntry.SUCCESS, operation, details);
    }

    private LaterChanges read(String text) throws IOException {
        return LaterChanges.read(List.of(Files.writeString(directory.resolve("log"), text)), BACKUP);
    }

    private Set<Revocation> pending(LaterChanges changes) throws IOException {
        changes.saveTo(directory);
        return assertDoesNotThrow(() -> PendingRevocations.load(directory, Revocation::madeBy))
                .keySet();
    }

    @Test
    void repeatsTheRevocationsThatWereNotLiftedAndListsTheRest() throws IOException {
        done(-60, "application.revoke", detail("name", "ancient"));
        done(-2, "application.delete", detail("name", "renewed"));
        done(-1, "application.create", detail("name", "renewed"));
        done(1, "key.compromise", detail("slot", "1"), detail("objects", "4,6"));
        done(2, "key.suspend", detail("slot", "1"), detail("objects", "8"));
        done(3, "key.activate", detail("slot", "1"), detail("objects", "8"));
        done(4, "DestroyObject", detail("slot", 1), detail("object", new ObjectHandle(10)));
        done(5, "application.delete", detail("name", "stolen"));
        done(6, "application.create", detail("name", "stolen"));
        record(7, "APPROVAL_PENDING", "application.revoke", detail("name", "spared"));
        done(8, "role.revoke", detail("provider", "ldap"), detail("name", "eve"), detail("roles", List.of("auditor")));
        done(
                9,
                "operator-certificate.revoke",
                detail("name", "eve"),
                detail("serial", "0A:FF"),
                detail("relatedSerials", List.of("b1", "c2")));
        record(9, AuditEntry.UNKNOWN, "key.deactivate", detail("slot", "2"), detail("key", "12"));
        done(10, "SetPIN", detail("slot", 1));
        done(11, "Sign", detail("slot", 1));

        LaterChanges changes = read(log.toString());

        assertThat(pending(changes))
                .containsExactly(
                        new Revocation.OfKey(1, new ObjectHandle(4), KeyState.COMPROMISED),
                        new Revocation.OfKey(1, new ObjectHandle(6), KeyState.COMPROMISED),
                        new Revocation.OfKey(1, new ObjectHandle(10), KeyState.SUSPENDED),
                        new Revocation.OfApplication("stolen", true),
                        new Revocation.OfRole("ldap", "", "eve", Role.AUDITOR),
                        new Revocation.OfCertificate("eve", "aff"),
                        new Revocation.OfCertificate("eve", "b1"),
                        new Revocation.OfCertificate("eve", "c2"),
                        new Revocation.OfKey(2, new ObjectHandle(12), KeyState.DEACTIVATED));
        assertThat(String.join("\n", changes.report()))
                .contains("* 2026-03-20T12:01:00Z key.compromise", "  2026-03-20T12:10:00Z SetPIN")
                .doesNotContain("renewed", "spared", "Sign");
    }

    @Test
    void onlyAGrantForTheWholeClusterGivesARevokedRoleBack() throws IOException {
        AuditAction.Detail provider = detail("provider", "ldap");
        AuditAction.Detail role = detail("roles", List.of("auditor"));
        done(1, "role.revoke", provider, detail("name", "demoted"), role);
        done(2, "role.grant", provider, detail("name", "demoted"), role, detail("tokens", List.of("web")));
        done(3, "role.revoke", provider, detail("name", "returned"), role);
        done(4, "role.grant", provider, detail("name", "returned"), role);

        assertThat(pending(read(log.toString())))
                .containsExactly(new Revocation.OfRole("ldap", "", "demoted", Role.AUDITOR));
    }

    @Test
    void repeatsTheStepsThatSucceededAlsoIfTheirRequestFailed() throws IOException {
        AuditAction first = AuditAction.of("DestroyObject", detail("slot", 1), detail("object", new ObjectHandle(10)));
        AuditAction second = AuditAction.of("DestroyObject", detail("slot", 1), detail("object", new ObjectHandle(12)));
        List<Step> steps = List.of(new Step(first, AuditEntry.SUCCESS, 1), new Step(second, "ACTION_PROHIBITED", 1));
        record(1, "ACTION_PROHIBITED", AuditAction.of("key.destroy", detail("slot", 1)), steps);

        LaterChanges changes = read(log.toString());

        assertThat(pending(changes)).containsExactly(new Revocation.OfKey(1, new ObjectHandle(10), KeyState.SUSPENDED));
        assertThat(String.join("\n", changes.report())).contains("* 2026-03-20T12:01:00Z key.destroy");
    }

    @Test
    void repeatsAStateForAllKeysThatOneChangeCanCover() throws IOException {
        List<ObjectHandle> keys = LongStream.range(0, KeyStates.MAX_KEYS_AT_ONCE)
                .mapToObj(i -> ObjectHandle.ofToken(1_000_000_000 + i))
                .toList();
        done(
                1,
                "SetKeyState",
                detail("state", "compromised"),
                detail("slot", 1),
                detail("objects", new AuditAction.Handles(keys)));

        assertThat(pending(read(log.toString()))).hasSameSizeAs(keys);
    }

    @Test
    void repeatsTheRemovalOfCredentialsAndSecondFactors() throws IOException {
        AuditAction.Detail web = detail("name", "web");
        done(-2, "break-glass.rotate");
        done(-1, "operator.reset-second-factor", detail("provider", "ldap"), detail("name", "ann"));
        done(
                1,
                "application.set",
                web,
                detail("removeCredentials", List.of("subject:CN=a, O=b", "cn:c", "cn:back", "certificate:0f\u2026")));
        done(2, "application.set", web, detail("addCredentials", List.of("cn:back")));
        done(3, "operator.reset-second-factor", detail("provider", "ldap"), detail("name", "eve"));

        assertThat(pending(read(log.toString())))
                .containsExactly(
                        new Revocation.OfCredential("web", new Credential.Subject("CN=a,O=b")),
                        new Revocation.OfCredential("web", new Credential.CommonName("c")),
                        new Revocation.OfSignIns(new OperatorId("ldap", "eve"), true));
    }

    @Test
    void repeatsTheLossOfAnInterfaceUnlessItWasGivenBack() throws IOException {
        AuditAction.Detail web = detail("name", "web");
        done(1, "application.set", web, detail("interfaces", List.of("pkcs11")));
        done(2, "application.set", web, detail("interfaces", List.of("native", "vault", "aws-xks", "azure", "kmip")));
        done(3, "application.set", web, detail("description", "Shop"));

        assertThat(pending(read(log.toString())))
                .containsOnly(
                        new Revocation.OfInterface("web", ApplicationInterface.PKCS11),
                        new Revocation.OfInterface("web", ApplicationInterface.AWS),
                        new Revocation.OfInterface("web", ApplicationInterface.AZURE_EKM));
    }

    @Test
    void doesNotReviveThePinsOfApplicationsOrAnUnattendedToken() throws IOException {
        AuditAction.Detail slot = detail("slot", "1");
        done(-3, "token.set-unattended", slot, detail("unattended", false));
        done(-2, "token.set-unattended", slot, detail("unattended", true));
        done(-2, "pin.revoke", slot, detail("application", "kept"));
        done(-1, "pin.set", slot, detail("application", "kept"));
        done(1, "pin.revoke", slot, detail("application", "web"));
        done(2, "pin.set", slot, detail("application", "web"));
        done(3, "pin.set", slot, detail("application", "replaced"));
        done(4, "pin.remove", slot, detail("application", "removed"));
        done(5, "token.set-unattended", detail("slot", "2"), detail("unattended", false));
        done(6, "token.set-unattended", detail("slot", "2"), detail("unattended", true));

        assertThat(pending(read(log.toString())))
                .containsExactly(
                        new Revocation.OfApplicationPin(1, "web"),
                        new Revocation.OfApplicationPin(1, "replaced"),
                        new Revocation.OfApplicationPin(1, "removed"),
                        new Revocation.OfUnattended(2));
    }

    @Test
    void doesNotReviveAWeakerPolicyOfAToken() throws IOException {
        AuditAction.Detail slot = detail("slot", "1");
        done(1, "token.set-policy", slot, detail("keyPolicy", "strict"), detail("forbid", "[sha1-signing, weak-rsa]"));
        done(2, "token.set-policy", slot, detail("allow", "[weak-rsa]"));

        assertThat(pending(read(log.toString())))
                .containsExactly(
                        new Revocation.OfCompatiblePolicy(1), new Revocation.OfExemption(1, Exemption.SHA1_SIGNING));
    }

    @Test
    void doesNotReviveAReplacedBreakGlassPassword() throws IOException {
        done(1, "break-glass.rotate");

        assertThat(pending(read(log.toString()))).containsExactly(new Revocation.OfBreakGlass());
    }

    @Test
    void skipsAndReportsADamagedRecord() throws IOException {
        done(1, "key.compromise", detail("slot", "1"), detail("objects", "444"));
        done(2, "application.revoke", detail("name", "stolen"));

        LaterChanges changes = read(log.toString().replace("\"444\"", "\"446\""));

        assertThat(pending(changes)).containsExactly(new Revocation.OfApplication("stolen", false));
        assertThat(changes.report()).anyMatch(line -> line.contains("records from 1 on are damaged"));
    }

    @Test
    void warnsWithoutALog() throws IOException {
        assertThat(LaterChanges.read(List.of(), BACKUP).report())
                .singleElement()
                .asString()
                .contains("warning", "--audit-log", "compromised");
    }
}
