package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.gateway.Registered;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllowListTest {
    private static final String REFUSED = "(refused)";
    private static final ClientIdentity ALICE = new ClientIdentity.Local(new LocalUser(4711, "alice", "staff"));
    private static final ClientIdentity WEB = new ClientIdentity.Remote("CN=web,O=Shop", "web", "192.0.2.1");

    private static String name(Registered registered, ClientIdentity client) {
        return registered.list().admit(client, ApplicationInterface.PKCS11) instanceof Admission it
                ? it.peer().name()
                : REFUSED;
    }

    @Test
    void anEmptyRegistryAdmitsNobodyNotEvenRoot() {
        for (ClientIdentity client : List.of(
                ALICE,
                WEB,
                new ClientIdentity.Local(new LocalUser(0, "root", "root")),
                new ClientIdentity.Enrolled("ab".repeat(32), "192.0.2.1", 0, 0))) {
            assertThat(name(Registered.NOBODY, client)).isEqualTo(REFUSED);
        }
    }

    @Test
    void theNameOfAnApplicationIsNoCredential() {
        assertThat(name(Registered.NOBODY.create("web", "user:www"), WEB)).isEqualTo(REFUSED);
    }

    @Test
    void aUserGoesBeforeAGroup() {
        Registered team = Registered.NOBODY.create("team", "group:staff");
        assertThat(name(team, ALICE)).isEqualTo("team");
        assertThat(name(team.create("own", "user:4711"), ALICE)).isEqualTo("own");
    }

    @Test
    void aSubjectGoesBeforeACommonName() {
        Registered byName = Registered.NOBODY.create("shop", "cn:web");
        assertThat(name(byName, WEB)).isEqualTo("shop");
        assertThat(name(byName.create("exact", "subject:CN=web, O=Shop"), WEB)).isEqualTo("exact");
    }

    @Test
    void aRevokedApplicationFallsBackToNothingUntilItIsDeleted() {
        Registered revoked = Registered.NOBODY
                .create("team", "group:staff")
                .create("shop", "cn:web", "user:alice")
                .revoke("shop");
        assertThat(name(revoked, WEB)).isEqualTo(REFUSED);
        assertThat(name(revoked, ALICE)).isEqualTo(REFUSED);

        Registered deleted = revoked.after(new ApplicationCommand.Delete("shop"));
        assertThat(name(deleted, WEB)).isEqualTo(REFUSED);
        assertThat(name(deleted, ALICE)).isEqualTo("team");
    }

    @Test
    void aRemovedCredentialKeepsItsClientOutOfWiderApplications() {
        Registered shop = Registered.NOBODY.create("shop", "cn:new", "cn:web", "user:alice");
        assertThat(name(shop.remove("shop", "cn:web"), WEB)).isEqualTo(REFUSED);
        assertThat(name(shop.remove("shop", "user:alice"), ALICE)).isEqualTo(REFUSED);
        assertThat(name(shop.remove("shop", "user:alice").create("team", "group:staff"), ALICE))
                .isEqualTo(REFUSED);
    }

    @Test
    void onlyUsersOtherThanRootNeedAnOpenSocket() {
        Registered root = Registered.NOBODY.create("root", "user:root", "user:0", "cn:web");
        assertThat(root.list().namesLocalUsers()).isFalse();
        assertThat(root.create("web", "user:www").list().namesLocalUsers()).isTrue();
    }
}
