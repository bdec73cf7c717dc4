package io.craton.hsm.ops.route;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.TokenTraffic.Cost;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.http.RouteCaller;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator's change costs the token's leader. {@code ChangeCostTest} has the changes of applications. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorChangeCostTest {
    private final KeyFixture keys = new KeyFixture();
    private int number;

    /** As a new token is by default. */
    @BeforeAll
    void makeUnattended() {
        done(keys.asSecurityOfficer(
                AdminOperation.TOKEN_SET_UNATTENDED, Map.of("unattended", true, "userPin", "1234")));
    }

    @AfterAll
    void close() {
        keys.close();
    }

    /**
     * The change is one message and one commit. The table gives the most messages for the whole request, which also reads
     * the token and the key.
     */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            # operation      | body                                           | messages
            KEY_GENERATE     | {'type':'aes','label':'$-new'}                 | 2
            KEY_GENERATE     | {'type':'ec','label':'$-new'}                  | 2
            KEY_IMPORT       | {'secret':true,'label':'$-new','file':'AAAA'}  | 2
            KEY_ROTATE       | {}                                             | 5
            KEY_ROTATION_SET | {'every':'30d'}                                | 4
            KEY_RENAME       | {'label':'$-new'}                              | 3
            KEY_TAG          | {'set':'a=b'}                                  | 3
            KEY_LIMIT_SET    | {'operation':'encrypt','total':9}              | 5
            KEY_DISABLE      | {'reason':'test'}                              | 4
            KEY_COMPROMISE   | {'reason':'test'}                              | 4
            KEY_DELETION_SET | {'after':'30d'}                                | 3
            KEY_DESTROY      | {}                                             | 3
            """)
    void keepsItsCost(AdminOperation operation, String body, int messages) {
        String name = newKey();
        String json = operation.method().hasBody() ? body.replace("$", name).replace('\'', '"') : "";
        Map<String, String> path =
                operation.variables().contains("key") ? Map.of("slot", "0", "key", name) : Map.of("slot", "0");
        RouteCaller.Caller withoutPin = keys.caller.offering(TokenCredential.WithoutPin.ROLE);

        Cost cost = keys.token()
                .costOf(() -> done(keys.json.ask(withoutPin, operation, path, Map.of(), json.getBytes(UTF_8))));

        System.out.printf("%s | %s%n", operation, cost);
        assertThat(cost.messages()).as("messages of %s", cost).isNotEmpty().hasSizeLessThanOrEqualTo(messages);
        assertThat(cost.commits()).as("commits of %s", cost).isEqualTo(1);
        assertThat(cost.messages()).containsOnlyOnce("ChangeKey");
    }

    @Test
    void importsAKeyPairWithoutAPin() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        String file = Base64.getEncoder()
                .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
        byte[] body = ("{\"label\":\"imported\",\"file\":\"" + file + "\"}").getBytes(UTF_8);

        done(keys.json.ask(
                keys.caller.offering(TokenCredential.WithoutPin.ROLE),
                AdminOperation.KEY_IMPORT,
                Map.of("slot", "0"),
                Map.of(),
                body));

        assertThat(keys.labelled("imported")).isNotEmpty();
    }

    private String newKey() {
        String name = "key" + ++number;
        keys.generate("aes", name);
        return name;
    }
}
