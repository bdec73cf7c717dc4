package io.craton.hsm.core.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand.AddGrant;
import io.craton.hsm.core.application.ApplicationCommand.Change;
import io.craton.hsm.core.application.ApplicationCommand.Create;
import io.craton.hsm.core.application.ApplicationCommand.Delete;
import io.craton.hsm.core.application.ApplicationCommand.RemoveGrant;
import io.craton.hsm.core.application.ApplicationCommand.Revoke;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationMachine.Decision;
import io.craton.hsm.core.application.ApplicationMachine.Reason;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.id.SlotId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApplicationMachineTest {
    private static final Author ANNE = new Author("certificate:anne", 1_700_000_000_000L);

    private static final Set<ApplicationInterface> PKCS11 = Set.of(ApplicationInterface.PKCS11);

    private final List<ApplicationEvent> history = new ArrayList<>();
    private ApplicationRegistry registry = ApplicationRegistry.BLANK;

    private static List<Credential> credentials(String... texts) {
        return Stream.of(texts).map(Credential::parse).toList();
    }

    private static Create create(String name, String... credentials) {
        return new Create(name, Settings.of(PKCS11, credentials(credentials)));
    }

    private static AddGrant grant(String name, String text) {
        return new AddGrant(name, Grant.parse(text));
    }

    private void accept(ApplicationCommand command) {
        assertThat(ApplicationMachine.decide(registry, command, ANNE))
                .isInstanceOfSatisfying(Decision.Accepted.class, accepted -> {
                    history.addAll(accepted.events());
                    registry = registry.afterAll(accepted.events());
                });
    }

    private void assertRefused(ApplicationCommand command, Reason reason) {
        assertThat(ApplicationMachine.decide(registry, command, ANNE))
                .isInstanceOfSatisfying(
                        Decision.Refused.class, it -> assertThat(it.reason()).isEqualTo(reason));
    }

    private RegisteredApplication web() {
        return registry.find("web").orElseThrow();
    }

    private List<String> grantsOfWeb() {
        return web().policy().grants().stream().map(Grant::text).toList();
    }

    @Test
    void aNewApplicationHasNoAccess() {
        accept(create("web", "cn:web"));
        assertThat(web().policy().slots().numbers()).isEmpty();
        assertThat(web().changed()).isEqualTo(ANNE);
        assertRefused(create("web", "cn:other"), Reason.CONFLICT);
    }

    @Test
    void interfacesAreReplacedAsAWholeAndNeverEmpty() {
        accept(create("web", "cn:web"));
        accept(new Change("web", Settings.of(credentials("cn:next"), List.of())));
        assertThat(web().interfaces()).isEqualTo(PKCS11);

        accept(new Change("web", Settings.of(Set.of(ApplicationInterface.VAULT), List.of())));
        accept(grant("web", "slot=0 keys=all"));
        assertThat(web().interfaces()).containsExactly(ApplicationInterface.VAULT);
        assertRefused(new Change("web", Settings.of(Set.of(), List.of())), Reason.INVALID);
    }

    @Test
    void aCredentialBelongsToOneApplication() {
        accept(create("web", "subject:CN=web, O=Example", "user:www"));
        assertRefused(create("mail", "subject:cn=web,o=Example"), Reason.CONFLICT);
        accept(create("mail", "cn:mail"));
        assertRefused(new Change("mail", Settings.of(credentials("user:www"), List.of())), Reason.CONFLICT);
    }

    @Test
    void aRemovedCredentialStaysBlockedUntilAnApplicationGetsIt() {
        accept(create("web", "cn:web", "user:www"));
        accept(new Change("web", Settings.of(List.of(), credentials("user:www"))));
        assertThat(web().blocked()).isEqualTo(credentials("user:www"));
        assertRefused(new Change("web", Settings.of(List.of(), credentials("cn:other"))), Reason.NOT_FOUND);

        accept(create("mail", "user:www"));
        assertThat(web().blocked()).isEmpty();
    }

    private static Change addApiToken(int id, long millisLeft) {
        Credential token = new Credential.Generated(
                SecretKind.API_TOKEN, "%016x".formatted(id), Octets.ofHex("ab"), ANNE.atMillis() + millisLeft);
        return new Change("web", Settings.of(List.of(token), List.of()));
    }

    private static ApplicationCommand setIssuer(String name, String audience) {
        return new ApplicationCommand.SetIssuer(new JwtIssuer(name, "https://ci.example", audience, "", "", ""));
    }

    @Test
    void anApplicationHasAtMostTwoValidApiTokens() {
        accept(create("web"));
        accept(addApiToken(1, 0));
        accept(addApiToken(2, 1));
        accept(addApiToken(3, 1));
        assertRefused(addApiToken(4, 1), Reason.CONFLICT);

        accept(new Change("web", Settings.of(List.of(), credentials("token:0000000000000002"))));
        accept(addApiToken(4, 1));

        assertThat(web().generated(SecretKind.API_TOKEN))
                .extracting(Credential.Generated::id)
                .containsExactly("0000000000000003", "0000000000000004");
        assertThat(web().blocked()).isEmpty();
    }

    @Test
    void accessKeysAreCountedApartFromApiTokens() {
        accept(create("web"));
        accept(addApiToken(1, 1));
        accept(addApiToken(2, 1));

        accept(addAccessKey("A"));
        accept(addAccessKey("B"));
        assertRefused(addAccessKey("C"), Reason.CONFLICT);
    }

    private static Change addAccessKey(String letter) {
        Credential key =
                new Credential.Generated(SecretKind.ACCESS_KEY, letter.repeat(20), Octets.ofHex("ab"), Long.MAX_VALUE);
        return new Change("web", Settings.of(List.of(key), List.of()));
    }

    @Test
    void aGeneratedCredentialCannotBeAddedByItsId() {
        assertRefused(create("web", "access-key:" + "A".repeat(20)), Reason.INVALID);
        assertRefused(create("web", "token:0000000000000001"), Reason.INVALID);
    }

    @Test
    void aJwtCredentialNeedsAnIssuerAndAClaimThatSelectsSomething() {
        assertRefused(create("web", "jwt:ci,sub=web"), Reason.NOT_FOUND);
        accept(setIssuer("ci", "craton"));
        accept(create("web", "jwt:ci,sub=web,ref=main"));
        assertRefused(create("mail", "jwt:ci,ref=main,sub=web"), Reason.CONFLICT);

        for (String wide : List.of("", ",aud=craton", ",sub=*", ",sub=", ",sub=a*b", ",sub=a,sub=b")) {
            assertThatThrownBy(() -> Credential.parse("jwt:ci" + wide)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void theNumberOfIssuersIsLimitedAndSettingOneAgainChangesNothing() {
        IntStream.range(0, JwtIssuer.MAX_ISSUERS).forEach(i -> accept(setIssuer("ci" + i, "craton")));
        assertRefused(setIssuer("more", "craton"), Reason.FULL);
        ApplicationRegistry before = registry;

        accept(setIssuer("ci0", "craton"));
        assertThat(registry).isEqualTo(before);

        accept(setIssuer("ci0", "other"));
        assertThat(registry.issuer("ci0").orElseThrow().audience()).isEqualTo("other");
    }

    @Test
    void aRevokedNameComesBackAsAnotherApplication() {
        accept(create("web", "cn:web", "user:www"));
        accept(grant("web", "slot=0 label=tls"));
        long first = web().generation();
        assertRefused(new Delete("web"), Reason.CONFLICT);

        accept(new Revoke("web"));
        accept(new Revoke("web"));
        assertThat(web().blocked()).isEqualTo(credentials("cn:web", "user:www"));
        assertRefused(grant("web", "slot=0 label=tls"), Reason.CONFLICT);

        accept(create("web", "cn:web"));
        long second = web().generation();
        assertThat(second).isGreaterThan(first);
        assertThat(grantsOfWeb()).isEmpty();
        assertThat(web().blocked()).isEqualTo(credentials("user:www"));

        accept(new Revoke("web"));
        accept(new Delete("web"));
        accept(create("web", "cn:web"));
        assertThat(web().generation()).isGreaterThan(second);
    }

    @Test
    void grantsForTheSameKeysAreMergedAndReduced() {
        accept(create("web", "cn:web"));
        accept(grant("web", "slot=0 label=tls allow=use"));
        accept(grant("web", "slot=1 keys=all allow=use"));
        accept(grant("web", "slot=0 label=tls allow=create"));
        assertThat(grantsOfWeb()).containsExactly("slot=0 label=tls allow=use,create", "slot=1 keys=all allow=use");

        accept(new RemoveGrant("web", Grant.parse("slot=0 label=tls allow=use,destroy")));
        assertRefused(new RemoveGrant("web", Grant.parse("slot=1 label=tls")), Reason.NOT_FOUND);
        accept(new RemoveGrant("web", Grant.parse("slot=1 keys=all")));
        assertThat(grantsOfWeb()).containsExactly("slot=0 label=tls allow=create");
    }

    @Test
    void aSlotIsWithdrawnFromTheGrantsThatNameIt() {
        accept(create("web", "cn:web"));
        Stream.of("slot=1 label=a", "slot=0,1 label=b", "slot=all label=c").forEach(it -> accept(grant("web", it)));
        accept(new ApplicationCommand.WithdrawSlot(new SlotId(1)));
        assertThat(grantsOfWeb()).containsExactly("slot=0 label=b allow=use", "slot=all label=c allow=use");
    }

    @Test
    void refusesInvalidSettings() {
        assertRefused(create("../web", "cn:web"), Reason.INVALID);
        assertRefused(create("w".repeat(65), "cn:web"), Reason.INVALID);
        assertRefused(new Create("web", Settings.of(credentials("cn:web"), List.of())), Reason.INVALID);
        accept(create("web", "cn:web"));
        assertRefused(
                new Change(
                        "web",
                        new Settings("a\nb", null, List.of(), List.of(), null, null, null, null, null, null, null)),
                Reason.INVALID);
        assertRefused(
                new Change(
                        "web", new Settings(null, null, List.of(), List.of(), null, null, 1, null, null, null, null)),
                Reason.INVALID);
        assertRefused(
                new Change(
                        "web", new Settings(null, null, List.of(), List.of(), null, null, null, -1, null, null, null)),
                Reason.INVALID);
        for (String text : List.of(
                "web",
                "cn:",
                "cn:*",
                "user:a\nb",
                "subject:web",
                "any-certificate",
                "any-local-user",
                "cn:" + "a".repeat(510))) {
            assertThatThrownBy(() -> Credential.parse(text), text).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aFullRegistryStillRevokes() {
        String[] many = IntStream.rangeClosed(0, ApplicationMachine.MAX_CREDENTIALS)
                .mapToObj(i -> "user:" + i)
                .toArray(String[]::new);
        assertRefused(create("web", many), Reason.FULL);
        accept(create("web", Arrays.copyOf(many, ApplicationMachine.MAX_CREDENTIALS)));

        List<RegisteredApplication> all = new ArrayList<>(registry.applications());
        while (all.size() < ApplicationMachine.MAX_APPLICATIONS - 1) {
            all.add(new RegisteredApplication(
                    "a" + all.size(), 0, "", PKCS11, List.of(), List.of(), web().policy(), web().limits(), true, ANNE));
        }
        registry = new ApplicationRegistry(registry.revision(), all, List.of());
        accept(create("last", "cn:last"));
        assertRefused(create("more", "cn:more"), Reason.FULL);
        accept(new Revoke("web"));
    }

    /** No node could read a state of more than 900 KiB, so every application would be refused for good. */
    @Test
    void aLongOperatorNameCannotMakeAFullRegistryUnreadable() {
        accept(create("web", "cn:web"));
        accept(grant("web", "slot=0,1 keys=all allow=use"));
        Author nobody = new Author("", 0);
        List<RegisteredApplication> all = IntStream.range(0, ApplicationMachine.MAX_APPLICATIONS)
                .mapToObj(i -> new RegisteredApplication(
                        "a" + i,
                        0,
                        "x".repeat(190),
                        PKCS11,
                        List.of(),
                        List.of(),
                        web().policy(),
                        web().limits(),
                        false,
                        nobody))
                .toList();
        registry = new ApplicationRegistry(1, all, List.of());
        assertThat(ApplicationCodec.encode(registry).length).isLessThanOrEqualTo(ApplicationMachine.MAX_REGISTRY_BYTES);

        var accepted = (Decision.Accepted) ApplicationMachine.decide(
                registry, new ApplicationCommand.WithdrawSlot(new SlotId(1)), new Author("\u5c71".repeat(128), 0));

        assertThat(ApplicationCodec.encode(registry.afterAll(accepted.events())).length)
                .isLessThan(900 * 1024);
    }

    @Test
    void theRegistryCannotOutgrowAMessage() {
        Decision last = new Decision.Accepted(List.of());
        for (int i = 0; last instanceof Decision.Accepted(List<ApplicationEvent> events); i++) {
            registry = registry.afterAll(events);
            String prefix = "cn:" + "x".repeat(490) + i;
            last = ApplicationMachine.decide(
                    registry,
                    create(
                            "a" + i,
                            IntStream.range(0, 100)
                                    .mapToObj(n -> prefix + "-" + n)
                                    .toArray(String[]::new)),
                    ANNE);
        }
        assertThat(((Decision.Refused) last).reason()).isEqualTo(Reason.FULL);
        assertThat(ApplicationCodec.encode(registry).length).isLessThanOrEqualTo(ApplicationMachine.MAX_REGISTRY_BYTES);
    }

    @Test
    void keepsItsPersistedForm() {
        accept(new Create(
                "web",
                new Settings(
                        "Shop",
                        Set.of(ApplicationInterface.KMIP, ApplicationInterface.AWS_XKS),
                        credentials("cn:web", "subject:CN=w", "user:33", "group:www"),
                        List.of(),
                        1,
                        2,
                        3,
                        4,
                        5,
                        ClientProfile.MONGODB_DELEGATED,
                        null)));
        accept(grant("web", "slot=0,2 label=tls-* allow=use,create"));

        accept(create("old", "cn:old"));
        accept(setIssuer("ci", "craton"));
        ApplicationEvent issuers = history.getLast();
        accept(create("job", "jwt:ci,sub=repo:shop:*"));
        accept(addApiToken(1, 10));
        accept(new Change("web", Settings.of(credentials("certificate:" + "ab".repeat(32)), List.of())));
        var renewals = List.of(
                new ApplicationCommand.RenewSecret(
                        "web",
                        web().generated(SecretKind.API_TOKEN).getFirst(),
                        Octets.ofHex("cd"),
                        Octets.ofHex("ef")),
                new ApplicationCommand.RenewCertificate("web", "ab".repeat(32), ANNE.atMillis() + 10, 10),
                new ApplicationCommand.RenewSignIn("web", 1, ANNE.atMillis() + 10, ANNE.atMillis() + 20),
                new ApplicationCommand.RevokeSignIn("web", 2, ANNE.atMillis() + 10));
        for (ApplicationCommand renewal : renewals) {
            Decision decision = ApplicationMachine.decide(registry, renewal, new Author("", ANNE.atMillis() + 6));
            registry = registry.afterAll(((Decision.Accepted) decision).events());
        }
        accept(new Revoke("old"));
        List<ApplicationEvent> events = List.of(
                new ApplicationEvent.Stored(web()),
                history.getLast(),
                issuers,
                new ApplicationEvent.Deleted("old"),
                new ApplicationEvent.SignInsStored(
                        1, List.of(new SignInEnds.Entry(3, SignInEnds.Kind.REVOKED_WITH_OLDER, 4)), 5),
                new ApplicationEvent.Renewed());

        byte[] state = ApplicationCodec.encode(registry);
        assertThat(ApplicationCodec.decode(state)).isEqualTo(registry);
        StringBuilder text = new StringBuilder("state " + HexFormat.of().formatHex(state) + "\n");
        for (ApplicationEvent event : events) {
            byte[] bytes = ApplicationCodec.encodeEvent(event);
            assertThat(ApplicationCodec.decodeEvent(bytes)).isEqualTo(event);
            text.append(event.getClass().getSimpleName() + " " + HexFormat.of().formatHex(bytes) + "\n");
        }
        Golden.verify(Path.of("src/test/resources/io/craton/hsm/core/application/applications.hex"), text.toString());
        for (int length = 0; length < state.length; length++) {
            byte[] truncated = Arrays.copyOf(state, length);
            assertThatThrownBy(() -> ApplicationCodec.decode(truncated)).isInstanceOf(CorruptRecordException.class);
        }
    }
}
