package io.craton.hsm.ops.route.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.Renewals;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.application.ClientInterface;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.route.application.ClientSettingsReader.Token;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClientSettingsTest {
    private static final Token PAYMENTS = new Token(1, "payments", true);

    private static ClientSettings settings(List<Credential> credentials, Token... tokens) {
        return ClientSettingsReader.of(
                "",
                application(EnumSet.allOf(ApplicationInterface.class), credentials, ClientProfile.PYKMIP),
                List.of(tokens),
                List.of("tls://a:1", "tls://b:1"),
                List.of("https://a.example:2", "https://b.example:2"),
                List.of("a:3", "b:3", "c:4"),
                List.of());
    }

    static RegisteredApplication application(
            Set<ApplicationInterface> interfaces, List<Credential> credentials, ClientProfile profile) {
        return new RegisteredApplication(
                "web",
                1,
                "",
                interfaces,
                credentials,
                List.of(),
                AccessPolicy.NONE,
                ResourceLimits.DEFAULT,
                false,
                new RegisteredApplication.Author("anne", 0),
                0,
                profile,
                Renewals.ALLOWED);
    }

    private static String text(ClientSettings settings, ClientInterface wanted) {
        return settings.interfaces().get(wanted.ordinal()).text();
    }

    private static Stream<String> usableWith(Credential credential) {
        return settings(List.of(credential), PAYMENTS).interfaces().stream()
                .filter(it -> it.missing() == null)
                .map(it -> it.title());
    }

    @Test
    void namesTheNodesAndTheOnlyToken() {
        ClientSettings settings = settings(List.of(), PAYMENTS);

        assertThat(settings.hints()).isEmpty();
        assertThat(text(settings, ClientInterface.PKCS11)).contains("\nsocket = tls://a:1\nsocket = tls://b:1\n");
        assertThat(text(settings, ClientInterface.AZURE)).contains("URL='https://a.example:2'");
        assertThat(text(settings, ClientInterface.KUBERNETES)).contains("a.example:2", "b.example:2");
        assertThat(text(settings, ClientInterface.KMIP)).contains("\nhost=a,b\nport=3\n");
    }

    @Test
    void prefersAnUnattendedTokenAndOffersTheOthers() {
        ClientSettings settings = settings(List.of(), new Token(0, "ca", false), PAYMENTS, new Token(2, "A b", true));

        assertThat(text(settings, ClientInterface.AWS))
                .contains(":2/aws/payments'\n# or: ", ":2/aws/ca'\n", "AWS_REGION=us-east-1");
        assertThat(text(settings, ClientInterface.AZURE)).contains("https://payments.a.example:2");
        assertThat(settings.hints().toString())
                .contains("token unattended on", "\" cannot be part of an address")
                .doesNotContain("slot 1");
    }

    @Test
    void saysWhatIsMissing() {
        String id = "A".repeat(20);

        assertThat(usableWith(new Credential.Generated(SecretKind.ACCESS_KEY, id, Octets.EMPTY, Long.MAX_VALUE)))
                .containsExactly("AWS KMS", "AWS XKS");
        assertThat(usableWith(new Credential.Generated(SecretKind.ACCESS_KEY, id, Octets.EMPTY, 1)))
                .isEmpty();
        assertThat(usableWith(Credential.parse("cn:www"))).containsExactly("PKCS#11");
        assertThat(usableWith(Credential.parse("user:www"))).containsExactly("PKCS#11 on a node's machine");
        assertThat(ClientSettingsReader.of(
                                "",
                                application(Set.of(ApplicationInterface.KMIP), List.of(), ClientProfile.VSPHERE),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of("n3"))
                        .hints()
                        .toString())
                .contains(
                        "No node has a KMS listener",
                        "No node has a KMIP listener",
                        "No token is granted",
                        "lack node n3");
    }

    @Test
    void aLabelCannotRunCommands() throws IOException {
        String label = "';echo a;'$(echo b){url}\"`echo c`";
        ClientSettings settings = settings(List.of(), new Token(0, label, true), new Token(1, "\necho d #", true));
        String script = Stream.of(
                        ClientInterface.NATIVE, ClientInterface.VAULT, ClientInterface.AWS, ClientInterface.AZURE)
                .map(it -> text(settings, it))
                .collect(Collectors.joining(
                        "", "curl() { read -r _; }; cat() { :; }; .() { :; }\n", "printf %s \"$mount\""));

        Process shell = new ProcessBuilder("bash", "-c", script)
                .redirectErrorStream(true)
                .start();

        assertThat(shell.getInputStream()).hasContent(label);
    }
}
