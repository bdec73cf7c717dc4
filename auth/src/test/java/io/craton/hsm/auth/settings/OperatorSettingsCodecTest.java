package io.craton.hsm.auth.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.state.PendingSignIn;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInEventCodec;
import io.craton.hsm.auth.state.SignInSession;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

final class OperatorSettingsCodecTest {
    private static final Path GOLDEN =
            Path.of("src/test/resources/io/craton/hsm/auth/settings/operator-settings-v1.hex");

    private static final OperatorSettings SETTINGS = OperatorSettings.BLANK
            .importedAs(Octets.ofHex("0102"))
            .with(new SignInPolicy(
                    SessionTimeouts.DEFAULT, new SecondFactorPolicy(Set.of(Role.AUDITOR, Role.OPERATOR)), true))
            .with(new ProviderDefinition(
                    "corp",
                    ProviderDefinition.Kind.LDAP,
                    TreePMap.from(Map.of("servers", "a:636", "security", "ldaps")),
                    "PEM",
                    Octets.ofHex("aa"),
                    1))
            .with(new ProviderDefinition(
                    "sso", ProviderDefinition.Kind.OIDC, TreePMap.empty(), "", Octets.ofHex("bb"), 2))
            .withRoles(new Assignee("sso", Assignee.Kind.GROUP, "staff"), Set.of(Role.APPROVER, Role.VIEWER))
            .withRoles(new Assignee("corp", Assignee.Kind.OPERATOR, "anne"), Set.of(Role.AUDITOR))
            .withRoles(
                    new Assignee("corp", Assignee.Kind.GROUP, "payments"),
                    Roles.of(Set.of(Role.CRYPTO_OFFICER), SlotSet.of(List.of(1, 200)))
                            .plus(Roles.of(Set.of(Role.VIEWER))))
            .with(ApprovalRules.NONE
                    .with(Effect.CLUSTER, 2)
                    .with(new ApprovalRules.Subject(Effect.ACCESS, new SlotId(0)), 1))
            .next();

    private static final Membership GROUPS =
            Membership.of(2, Set.of("staff", "audit"), new AccessRules(SETTINGS).mapping("sso"), 2);
    private static final PendingSignIn PENDING = new PendingSignIn(
            new OperatorId("sso", "anne"),
            Set.of(Role.VIEWER),
            "192.0.2.1",
            Optional.empty(),
            1,
            Optional.empty(),
            GROUPS);
    private static final Octets TOKEN = Octets.wrap(new byte[SessionToken.BYTES]);
    private static final List<SignInEvent> EVENTS = List.of(
            new SignInEvent.SignInStarted(TOKEN, PENDING),
            new SignInEvent.SessionOpened(
                    TOKEN,
                    new SignInSession(
                            PENDING.completed(), "192.0.2.1", Optional.empty(), SessionTimeouts.DEFAULT, 1, 1),
                    PENDING.operator(),
                    Optional.empty()));

    @Test
    void writesTheBytesItHasAlwaysWritten() throws IOException {
        String written = Stream.concat(
                        Stream.of(OperatorSettingsCodec.encode(SETTINGS)),
                        EVENTS.stream().map(SignInEventCodec::encode))
                .map(bytes -> HexFormat.of().formatHex(bytes) + "\n")
                .collect(Collectors.joining());
        if (Boolean.getBoolean("craton.golden.update")) {
            Files.writeString(GOLDEN, written);
        }
        assertThat(written).isEqualTo(Files.readString(GOLDEN));
    }

    @Test
    void readsWhatItWrites() {
        assertThat(OperatorSettingsCodec.decode(OperatorSettingsCodec.encode(SETTINGS)))
                .isEqualTo(SETTINGS);
        EVENTS.forEach(event -> assertThat(SignInEventCodec.decode(SignInEventCodec.encode(event)))
                .isEqualTo(event));
    }

    @Test
    void refusesUnknownFieldsAndVersions() {
        String known = HexFormat.of().formatHex(OperatorSettingsCodec.encode(SETTINGS));
        for (String suffix : List.of("7801", "0802")) {
            assertThatThrownBy(() -> OperatorSettingsCodec.decode(HexFormat.of().parseHex(known + suffix)))
                    .isInstanceOf(CorruptRecordException.class);
        }
    }
}
