package io.craton.hsm.ops.route.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.Impact;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The application {@code narrow} has a grant in slot 0, and {@code wide} has one in slot 1. */
class ApplicationAuthorityTest {
    private static final Operator SAM = new Operator(
            new OperatorId("certificate", "sam"), Set.of(Role.SECURITY_OFFICER), Operator.SecondFactorUse.NOT_REQUIRED);

    private ApplicationRegistry registry = ApplicationRegistry.BLANK;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        user:alice            | group:staff
        subject:CN=web,O=Shop | cn:web
        jwt:ci,sub=shop/docs  | jwt:ci,sub=shop/*
        jwt:ci,sub=shop/docs  | jwt:alias,ref=main
        """)
    void stoppingAClientIsNoNewAccessButUnblockingItIs(String narrow, String wide) {
        register(narrow, wide);

        assertOnlyStops(AdminOperation.APPLICATION_SET, removal("narrow", narrow));
        assertOnlyStops(AdminOperation.APPLICATION_REVOKE, new ApplicationCommand.Revoke("narrow"));
        make(new ApplicationCommand.Revoke("narrow"));

        assertOpens(1, AdminOperation.APPLICATION_DELETE, new ApplicationCommand.Delete("narrow"));
    }

    @Test
    void removingAPatternThatKeepsClientsFromANarrowerApplicationIsNewAccess() {
        register("jwt:ci,sub=shop/docs", "jwt:ci,sub=shop/*");
        ApplicationCommand removal = removal("wide", "jwt:ci,sub=shop/*");

        assertOpens(0, AdminOperation.APPLICATION_SET, removal);
        assertOnlyStops(AdminOperation.APPLICATION_REVOKE, new ApplicationCommand.Revoke("wide"));
        try (Fixture node = new Fixture()) {
            assertThat(RegistryWording.of(node, registry, removal, 0).words())
                    .endsWith("; this can let new clients use the keys of application \"narrow\"");
        }
    }

    @Test
    void removingAnIssuerIsNewAccessOnlyIfAnotherAcceptsItsJwts() {
        register("jwt:ci,sub=shop/docs", "jwt:alias,sub=shop/*");
        ApplicationCommand removal = new ApplicationCommand.RemoveIssuer("ci");
        assertOpens(1, AdminOperation.JWT_ISSUER_REMOVE, removal);

        make(new ApplicationCommand.SetIssuer(new JwtIssuer("alias", "https://other.example", "hsm", "", "", "")));

        assertOnlyStops(AdminOperation.JWT_ISSUER_REMOVE, removal);
    }

    @Test
    void movingABlockedGroupToAnApplicationWithoutGrantsIsNewAccess() {
        register("group:visitors", "group:staff");
        make(removal("narrow", "group:visitors"));

        assertOpens(1, AdminOperation.APPLICATION_CREATE, creation("empty", "group:visitors"));
    }

    @Test
    void removingAGrantOnApprovalIsNewAccessIfItHoldsBackAnotherRight() {
        register("user:alice", "user:bob");
        Grant onApproval = Grant.parse("slot=1 label=release allow=on-approval");
        make(new ApplicationCommand.AddGrant("wide", onApproval));
        make(new ApplicationCommand.AddGrant("narrow", onApproval));

        assertOpens(1, AdminOperation.APPLICATION_UNGRANT, new ApplicationCommand.RemoveGrant("wide", onApproval));
        assertOnlyStops(AdminOperation.APPLICATION_UNGRANT, new ApplicationCommand.RemoveGrant("narrow", onApproval));
    }

    private void register(String narrow, String wide) {
        for (String issuer : List.of("ci", "alias")) {
            make(new ApplicationCommand.SetIssuer(new JwtIssuer(issuer, "https://ci.example", issuer, "", "", "")));
        }
        make(creation("narrow", narrow));
        make(creation("wide", wide));
        make(new ApplicationCommand.AddGrant("narrow", Grant.parse("slot=0 keys=all allow=verify")));
        make(new ApplicationCommand.AddGrant("wide", Grant.parse("slot=1 keys=all allow=sign")));
    }

    private static ApplicationCommand creation(String name, String credential) {
        return new ApplicationCommand.Create(
                name, Settings.of(Set.of(ApplicationInterface.PKCS11), List.of(Credential.parse(credential))));
    }

    private static ApplicationCommand removal(String name, String credential) {
        return new ApplicationCommand.Change(name, Settings.of(List.of(), List.of(Credential.parse(credential))));
    }

    private void make(ApplicationCommand command) {
        var accepted = (ApplicationMachine.Decision.Accepted)
                ApplicationMachine.decide(registry, command, new Author("anne", 1));
        registry = registry.afterAll(accepted.events());
    }

    private void assertOnlyStops(AdminOperation operation, ApplicationCommand command) {
        assertThat(new ApplicationAuthority(SAM, operation)
                        .impact(registry, command)
                        .effects())
                .containsExactly(Effect.STOP);
    }

    private void assertOpens(int slot, AdminOperation operation, ApplicationCommand command) {
        Impact impact = new ApplicationAuthority(SAM, operation).impact(registry, command);
        assertThat(impact.effects()).contains(Effect.ACCESS);
        assertThat(impact.tokens().has(new SlotId(slot))).isTrue();
    }
}
