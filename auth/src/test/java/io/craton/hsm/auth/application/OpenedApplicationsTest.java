package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationMachine.Decision;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Makes random changes, and compares what they are said to open with the application that each client really gets. */
class OpenedApplicationsTest {
    private static final int RUNS = 100;
    private static final int CHANGES = 60;
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> ISSUERS = List.of("ci", "alias");

    interface Client {
        Optional<String> applicationIn(AllowList list);
    }

    record Kind(List<String> credentials, List<Client> clients) {}

    static Stream<Kind> kinds() {
        return Stream.of(
                new Kind(
                        List.of("user:alice", "user:4711", "user:bob", "group:staff", "group:root"),
                        // The system has root in the group root, whatever group its process has.
                        List.of(local(4711, "alice"), local(4712, "bob"), local(0, "root"))),
                new Kind(
                        List.of("cn:web", "subject:CN=web,O=Shop", "subject:CN=web,O=Mail", "cn:db"),
                        List.of(remote("CN=web,O=Shop"), remote("CN=web,O=Mail"), remote("CN=web"))),
                new Kind(
                        List.of(
                                "jwt:ci,sub=shop/*",
                                "jwt:ci,sub=shop/docs",
                                "jwt:ci,ref=main",
                                "jwt:ci,ref=main,sub=shop/*",
                                "jwt:alias,sub=shop/d*"),
                        Stream.of(ISSUERS, List.of("ci"))
                                .flatMap(issuers -> Stream.of(
                                        jwt(issuers, "shop/docs", "main"),
                                        jwt(issuers, "shop/docs", "test"),
                                        jwt(issuers, "shop/web", "main"),
                                        jwt(issuers, "mail", "main")))
                                .toList()));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void noClientGetsAnotherApplicationUnnoticedAndStoppingGivesNothing(Kind kind) {
        int opening = 0;
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            ApplicationRegistry registry = ApplicationRegistry.BLANK;
            List<ApplicationCommand> history = new ArrayList<>();
            while (history.size() < CHANGES) {
                ApplicationCommand command = anyCommand(random, kind);
                history.add(command);
                ApplicationRegistry next = withGrants(after(registry, command));
                opening += check(kind, registry, next, history);
                registry = next;
            }
        }
        assertThat(opening)
                .as("changes that let a client fall to another application")
                .isPositive();
    }

    private static int check(
            Kind kind, ApplicationRegistry before, ApplicationRegistry after, List<ApplicationCommand> history) {
        ApplicationCommand command = history.getLast();
        List<String> opened = OpenedApplications.by(command, before).applications().stream()
                .map(RegisteredApplication::name)
                .toList();
        if (command instanceof ApplicationCommand.Revoke
                || (isRemoval(command) && !kind.credentials().getFirst().startsWith("jwt:"))) {
            assertThat(opened).as("one operator can stop: %s", history).isEmpty();
        }
        AllowList earlier = new AllowList(before);
        AllowList later = new AllowList(after);
        int gains = 0;
        for (Client client : kind.clients()) {
            Optional<String> was = client.applicationIn(earlier);
            Optional<String> is = client.applicationIn(later);
            if (is.isPresent() && !is.equals(was) && !givesDirectly(command, is.get())) {
                assertThat(opened).as("%s", history).contains(is.get());
                assertThat(isRemoval(command) && was.isPresent())
                        .as("a client that loses its credential gets another application: %s", history)
                        .isFalse();
                gains++;
            }
        }
        return gains;
    }

    private static boolean isRemoval(ApplicationCommand command) {
        return command instanceof ApplicationCommand.Change it && it.settings().onlyRestricts();
    }

    /** These changes need the approvals of new access in any case. */
    private static boolean givesDirectly(ApplicationCommand command, String application) {
        return switch (command) {
            case ApplicationCommand.Create it -> it.name().equals(application);
            case ApplicationCommand.Change it -> it.name().equals(application) && !isRemoval(it);
            default -> command instanceof ApplicationCommand.SetIssuer;
        };
    }

    private static ApplicationCommand anyCommand(Random random, Kind kind) {
        String name = any(random, NAMES);
        List<Credential> one = List.of(Credential.parse(any(random, kind.credentials())));
        List<Credential> other = List.of(Credential.parse(any(random, kind.credentials())));
        return switch (random.nextInt(16)) {
            case 0, 1, 2 -> new ApplicationCommand.Create(name, Settings.of(Set.of(ApplicationInterface.PKCS11), one));
            case 3, 4, 5 -> new ApplicationCommand.Change(name, Settings.of(one, List.of()));
            case 6, 7, 8, 9 -> new ApplicationCommand.Change(name, Settings.of(List.of(), one));
            case 10 -> new ApplicationCommand.Change(name, Settings.of(one, other));
            case 11 -> new ApplicationCommand.Revoke(name);
            case 12 -> new ApplicationCommand.Delete(name);
            case 13 -> new ApplicationCommand.RemoveIssuer(any(random, ISSUERS));
            default ->
                new ApplicationCommand.SetIssuer(
                        new JwtIssuer(any(random, ISSUERS), "https://ci.example", "hsm", "", "", ""));
        };
    }

    private static String any(Random random, List<String> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static ApplicationRegistry withGrants(ApplicationRegistry registry) {
        ApplicationRegistry granted = registry;
        for (RegisteredApplication application : registry.applications()) {
            if (!application.revoked() && application.policy().grants().isEmpty()) {
                granted = after(
                        granted, new ApplicationCommand.AddGrant(application.name(), Grant.parse("slot=0 keys=all")));
            }
        }
        return granted;
    }

    private static ApplicationRegistry after(ApplicationRegistry registry, ApplicationCommand command) {
        return ApplicationMachine.decide(registry, command, new RegisteredApplication.Author("anne", 1))
                        instanceof Decision.Accepted it
                ? registry.afterAll(it.events())
                : registry;
    }

    private static Client local(int uid, String name) {
        return connected(new ClientIdentity.Local(new LocalUser(uid, name, "staff")));
    }

    private static Client remote(String subject) {
        return connected(new ClientIdentity.Remote(subject, "web", "192.0.2.1"));
    }

    private static Client connected(ClientIdentity identity) {
        return list -> list.admit(identity, ApplicationInterface.PKCS11) instanceof Admission it
                ? Optional.of(it.application().name())
                : Optional.empty();
    }

    private static Client jwt(List<String> issuers, String subject, String ref) {
        VerifiedJwt jwt = new VerifiedJwt(issuers, Map.of("sub", subject, "ref", ref), Instant.MAX);
        return list -> {
            try {
                return Optional.of(list.bearers().ofJwt(jwt).application().name());
            } catch (InvalidProof _) {
                return Optional.empty();
            }
        };
    }
}
