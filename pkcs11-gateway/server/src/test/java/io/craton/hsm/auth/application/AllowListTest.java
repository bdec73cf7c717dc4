package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.gateway.GatewaySettings;
import io.craton.hsm.gateway.Registered;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AllowListTest {
    private static final String REFUSED = "(refused)";
    private static final SlotSet FIRST = SlotSet.of(List.of(0));
    private static final Application ANY = Registered.entry(Application.ANY, Set.of(), Set.of(), SlotSet.ALL);
    private static final ClientIdentity ALICE = new ClientIdentity.Local(new LocalUser(4711, "alice", "staff"), true);
    private static final ClientIdentity WEB = new ClientIdentity.Remote("CN=web,O=Shop", "web", FIRST, "192.0.2.1");

    private static String name(Registered registered, ClientIdentity client) {
        return registered.list().admit(client) instanceof Admission it
                ? it.peer().caller().name()
                : REFUSED;
    }

    private static Admission admission(Registered registered, ClientIdentity client) {
        return (Admission) registered.list().admit(client);
    }

    @Test
    void anImportKeepsThePeersAndSlotsOfTheFile() {
        Registered open = Registered.withLocalUsers(ANY);
        assertThat(admission(open, ALICE).peer()).isEqualTo(new Peer.LocalUser(4711, 0, "alice"));
        assertThat(admission(open, ALICE).policy()).isEqualTo(AccessPolicy.UNRESTRICTED);
        assertThat(admission(open, WEB).peer()).isEqualTo(new Peer.Named("web", "192.0.2.1"));
        assertThat(admission(open, WEB).issued()).isEqualTo(FIRST);

        Registered named =
                Registered.withLocalUsers(Registered.entry("web", Set.of("bob"), Set.of(), SlotSet.of(List.of(0, 2))));
        assertThat(name(named, ALICE)).isEqualTo(REFUSED);
        assertThat(admission(named, WEB).policy()).isEqualTo(AccessPolicy.unrestricted(SlotSet.of(List.of(0, 2))));
        assertThat(admission(named, WEB).issued()).isEqualTo(FIRST);
        assertThat(name(Registered.withLocalUsers(), WEB)).isEqualTo(REFUSED);
    }

    @Test
    void aFileGivesOnlyTheAccessThatItStates() {
        assertThat(name(Registered.imported(ANY), ALICE)).isEqualTo(REFUSED);
        assertThat(GatewaySettings.of(Path.of("unused"), "n1")
                        .admission()
                        .list()
                        .admit(ALICE))
                .isInstanceOf(AllowList.Rejection.class);

        Registered stated = Registered.imported(
                new Application(Application.ANY_LOCAL_USER, Set.of(), Set.of(), FIRST, Application.DEFAULT_RIGHTS),
                new Application("web", Set.of(), Set.of(), FIRST, Set.of()));
        assertThat(admission(stated, ALICE).policy().grants())
                .containsExactly(Grant.parse("slot=0 keys=all allow=use,create,destroy"));
        assertThat(admission(stated, WEB).policy()).isEqualTo(AccessPolicy.NONE);
    }

    @Test
    void theWildcardDoesNotAdmitASelfSignedCertificate() {
        assertThat(name(Registered.withLocalUsers(ANY), new ClientIdentity.Enrolled("ab".repeat(32), "192.0.2.1")))
                .isEqualTo(REFUSED);
    }

    @Test
    void importedEntriesKeepTheirOrderAndANewUserGoesBeforeAGroup() {
        Registered file = Registered.withLocalUsers(
                Registered.entry("team", Set.of(), Set.of("staff"), FIRST),
                Registered.entry("own", Set.of("alice"), Set.of("staff"), FIRST));
        assertThat(name(file, ALICE)).isEqualTo("team");
        assertThat(name(file.create("new", "user:4711"), ALICE)).isEqualTo("new");
    }

    @Test
    void aSubjectGoesBeforeACommonNameAndThatBeforeTheWildcard() {
        Registered byName = Registered.withLocalUsers(ANY).create("shop", "cn:web");
        assertThat(name(byName, WEB)).isEqualTo("shop");
        assertThat(admission(byName, WEB).policy()).isEqualTo(AccessPolicy.NONE);
        assertThat(admission(byName, WEB).issued()).isEqualTo(SlotSet.ALL);
        assertThat(name(byName.create("exact", "subject:CN=web, O=Shop"), WEB)).isEqualTo("exact");
    }

    @Test
    void aRevokedApplicationFallsBackToNothingUntilItIsDeleted() {
        Registered revoked = Registered.withLocalUsers(ANY)
                .create("team", "group:staff")
                .create("shop", "cn:web", "user:alice")
                .revoke("shop");
        assertThat(name(revoked, WEB)).isEqualTo(REFUSED);
        assertThat(name(revoked, ALICE)).isEqualTo(REFUSED);

        Registered deleted = revoked.after(new ApplicationCommand.Delete("shop"));
        assertThat(name(deleted, WEB)).isEqualTo("web");
        assertThat(name(deleted, ALICE)).isEqualTo("team");
    }

    @Test
    void aRemovedCredentialDoesNotFallBackToAWildcard() {
        Registered shop = Registered.withLocalUsers(ANY).create("shop", "cn:new", "cn:web", "user:alice");
        assertThat(name(shop.remove("shop", "cn:web"), WEB)).isEqualTo(REFUSED);
        assertThat(name(shop.remove("shop", "user:alice"), ALICE)).isEqualTo(REFUSED);
        assertThat(name(shop.remove("shop", "user:alice").create("team", "group:staff"), ALICE))
                .isEqualTo("team");
    }

    @Test
    void theWildcardDoesNotAdmitTheNameOfAnApplication() {
        assertThat(name(Registered.withLocalUsers(ANY).create("web", "user:www"), WEB))
                .isEqualTo(REFUSED);
    }

    @Test
    void theWildcardDoesNotAdmitTheCommonNameOfARegisteredSubject() {
        ClientIdentity renewed = new ClientIdentity.Remote("CN=web,OU=slot-0,O=Shop", "web", FIRST, "192.0.2.1");
        ClientIdentity other = new ClientIdentity.Remote("CN=mail,O=Shop", "mail", FIRST, "192.0.2.1");
        Registered shop = Registered.withLocalUsers(ANY).create("shop", "subject:CN=web,O=Shop", "subject:O=Shop");

        assertThat(name(shop, renewed)).isEqualTo(REFUSED);
        assertThat(name(shop.revoke("shop"), renewed)).isEqualTo(REFUSED);
        assertThat(name(shop, other)).isEqualTo("mail");
    }

    @Test
    void theWildcardsCanBeRevokedAndComeBackAsOtherPeers() {
        Registered open = Registered.withLocalUsers(ANY);
        Registered closed = open.revoke("any-certificate").revoke("any-local-user");
        assertThat(List.of(name(closed, WEB), name(closed, ALICE))).containsOnly(REFUSED);

        Registered again = closed.create("remote", "any-certificate").create("local", "any-local-user");
        for (ClientIdentity client : List.of(WEB, ALICE)) {
            assertThat(admission(again, client)
                            .continues(admission(open, client).peer()))
                    .isFalse();
        }
    }

    @Test
    void openingTheSocketForOneUserDoesNotExtendTheWildcardToOthers() {
        Registered registered = Registered.withLocalUsers().create("web", "user:www");
        assertThat(registered.list().namesLocalUsers()).isTrue();
        assertThat(name(registered, new ClientIdentity.Local(new LocalUser(4712, "eve", "guests"), false)))
                .isEqualTo(REFUSED);
        assertThat(name(registered, ALICE)).isNotEqualTo(REFUSED);
    }
}
