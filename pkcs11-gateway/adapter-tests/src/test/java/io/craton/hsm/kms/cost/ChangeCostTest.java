package io.craton.hsm.kms.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.TokenTraffic.Cost;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.azure.AzureClient;
import io.craton.hsm.kms.cost.Changes.Answer;
import io.craton.hsm.kms.cost.Changes.Request;
import io.craton.hsm.kms.rpc.NativeClient;
import io.craton.hsm.kms.vault.VaultClient;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A change is one message to the token's leader and one commit, on every interface. A generated version reads its plan
 * first. A refused change commits nothing.
 *
 * <p>Each row is a new application, so no name is in a cache by chance. It has created another key before. The table gives
 * the most messages, commits and revocations. A leadership check is allowed only for a message
 * that commits nothing.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChangeCostTest {
    private static final String TABLE = """
            # via  | change                       | messages | commits | revocations
            NATIVE | create                       | 1        | 1       | 0
            NATIVE | create a pair                | 1        | 1       | 0
            NATIVE | create with an end           | 1        | 1       | 0
            NATIVE | import                       | 1        | 1       | 0
            NATIVE | rotate                       | 2        | 1       | 1
            NATIVE | destroy                      | 1        | 1       | 1
            NATIVE | destroy a version            | 1        | 1       | 1
            NATIVE | write a secret               | 1        | 1       | 0
            NATIVE | write a secret again         | 1        | 1       | 1
            VAULT  | create                       | 1        | 1       | 0
            VAULT  | create a pair                | 1        | 1       | 0
            VAULT  | create with a schedule       | 1        | 1       | 0
            VAULT  | rotate                       | 2        | 1       | 1
            VAULT  | edit                         | 1        | 1       | 1
            VAULT  | edit several settings        | 1        | 1       | 1
            VAULT  | disable a version            | 1        | 1       | 1
            VAULT  | destroy a version            | 1        | 1       | 1
            VAULT  | destroy                      | 1        | 1       | 1
            VAULT  | write a secret               | 1        | 1       | 0
            VAULT  | write a secret again         | 1        | 1       | 1
            VAULT  | write and trim a secret      | 1        | 1       | 1
            VAULT  | edit a secret                | 1        | 1       | 1
            VAULT  | disable a secret             | 1        | 1       | 1
            VAULT  | destroy versions of a secret | 1        | 1       | 1
            VAULT  | destroy a secret             | 1        | 1       | 1
            AWS    | create                       | 1        | 1       | 0
            AWS    | create a pair                | 1        | 1       | 0
            AWS    | create without a name        | 1        | 1       | 0
            AWS    | create without material      | 1        | 1       | 0
            AWS    | rotate                       | 2        | 1       | 1
            AWS    | edit                         | 1        | 1       | 1
            AWS    | tag                          | 1        | 1       | 1
            AWS    | schedule rotations           | 1        | 1       | 1
            AWS    | create an alias              | 1        | 1       | 1
            AWS    | destroy an alias             | 1        | 1       | 1
            AWS    | disable                      | 1        | 1       | 1
            AWS    | enable                       | 1        | 1       | 1
            AWS    | destroy later                | 1        | 1       | 1
            AWS    | cancel a destruction         | 1        | 1       | 1
            AWS    | destroy the material         | 1        | 1       | 1
            AZURE  | create                       | 1        | 1       | 0
            AZURE  | create a pair                | 1        | 1       | 0
            AZURE  | create disabled              | 1        | 1       | 1
            AZURE  | import                       | 1        | 1       | 0
            AZURE  | rotate                       | 2        | 1       | 1
            AZURE  | edit                         | 1        | 1       | 1
            AZURE  | schedule rotations           | 1        | 1       | 1
            AZURE  | disable                      | 1        | 1       | 1
            AZURE  | destroy later                | 1        | 1       | 1
            AZURE  | cancel a destruction         | 1        | 1       | 1
            AZURE  | destroy                      | 1        | 1       | 1
            AZURE  | write a secret               | 1        | 1       | 0
            AZURE  | write a secret again         | 1        | 1       | 1
            AZURE  | write and trim a secret      | 1        | 1       | 1
            AZURE  | write a disabled secret      | 1        | 1       | 1
            AZURE  | disable a secret             | 1        | 1       | 1
            AZURE  | destroy a secret later       | 1        | 1       | 1
            AZURE  | destroy a secret             | 1        | 1       | 1
            KMIP   | create                       | 1        | 1       | 0
            KMIP   | create active                | 1        | 1       | 0
            KMIP   | create a pair                | 1        | 1       | 0
            KMIP   | import                       | 1        | 1       | 0
            KMIP   | write a secret               | 1        | 1       | 0
            KMIP   | get for the first time       | 2        | 1       | 0
            # The calling node reads first: a wrapping key, the present value, or the attributes of KMIP.
            VAULT  | import                       | 2        | 1       | 0
            VAULT  | patch a secret               | 2        | 1       | 1
            AWS    | import                       | 3        | 1       | 1
            AZURE  | create again                 | 3        | 1       | 1
            KMIP   | rotate                       | 3        | 1       | 1
            KMIP   | edit                         | 2        | 1       | 1
            KMIP   | enable                       | 2        | 1       | 1
            KMIP   | disable                      | 2        | 1       | 1
            KMIP   | destroy                      | 2        | 1       | 1
            # These are refused. Some read the key to explain why.
            NATIVE | create a taken name          | 1        | 0       | 0
            NATIVE | rotate an old version        | 3        | 0       | 0
            NATIVE | destroy another UID          | 1        | 0       | 0
            NATIVE | write after an old version   | 1        | 0       | 0
            VAULT  | rotate a missing key         | 2        | 0       | 0
            VAULT  | destroy without permission   | 1        | 0       | 0
            VAULT  | edit with one wrong setting  | 1        | 0       | 0
            VAULT  | write after an old version   | 1        | 0       | 0
            AWS    | create a taken name          | 1        | 0       | 0
            AWS    | rotate a disabled key        | 2        | 0       | 0
            AWS    | enable a deleted key         | 1        | 0       | 0
            AZURE  | create a deleted name        | 3        | 0       | 0
            AZURE  | destroy before deleting      | 1        | 0       | 0
            AZURE  | write a deleted secret       | 1        | 0       | 0
            KMIP   | create a taken name          | 2        | 0       | 0
            KMIP   | destroy an active key        | 1        | 0       | 0
            """;

    private static final String RIGHTS = " allow=use,export,create,destroy,lifecycle";

    /** If the node's lease lapses while a request is prepared, the node has cached less, and asks more. */
    private static final int ATTEMPTS = 3;

    enum Interface {
        NATIVE,
        VAULT,
        AWS,
        AZURE,
        KMIP
    }

    /** A row of the table. One without a commit is refused. */
    record Row(Interface via, String change, int messages, int commits, int revocations) {}

    private final KmsFixture fixture = new KmsFixture();
    private int applications;

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = TABLE)
    void keepsItsCostWithAGrantForAllKeys(Interface via, String change, int messages, int commits, int revocations)
            throws GeneralSecurityException {
        require(new Row(via, change, messages, commits, revocations), _ -> "keys=all");
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = TABLE)
    void keepsItsCostWithAGrantForAPrefix(Interface via, String change, int messages, int commits, int revocations)
            throws GeneralSecurityException {
        require(new Row(via, change, messages, commits, revocations), application -> "label=" + application + "-*");
    }

    /** The table has only upper bounds for these, which a broken counter would keep too. */
    @Test
    void countsRevocationsAndLeadershipChecks() throws GeneralSecurityException {
        Cost destruction = measure(new Row(Interface.NATIVE, "destroy", 1, 1, 1), _ -> "keys=all");
        Cost refusal = measure(new Row(Interface.NATIVE, "create a taken name", 1, 0, 0), _ -> "keys=all");

        assertThat(destruction.revocations()).isEqualTo(1);
        assertThat(refusal.leadershipChecks()).isPositive();
    }

    private void require(Row row, UnaryOperator<String> keysOf) throws GeneralSecurityException {
        Cost cost = measure(row, keysOf);
        for (int attempt = 1; attempt < ATTEMPTS && cost.messages().size() > row.messages(); attempt++) {
            cost = measure(row, keysOf);
        }

        System.out.printf("%s | %s | %s | %s%n", row.via(), row.change(), keysOf.apply("app"), cost);
        assertThat(cost.messages()).as("messages of %s", cost).isNotEmpty().hasSizeLessThanOrEqualTo(row.messages());
        assertThat(cost.commits()).as("commits of %s", cost).isBetween(row.commits() == 0 ? 0L : 1L, (long)
                row.commits());
        assertThat(cost.leadershipChecks())
                .as("checks of %s", cost)
                .isLessThanOrEqualTo(cost.messages().size() - cost.commits());
        assertThat(cost.revocations()).as("revocations of %s", cost).isLessThanOrEqualTo(row.revocations());
    }

    private Cost measure(Row row, UnaryOperator<String> keysOf) throws GeneralSecurityException {
        String application = newApplication();
        String credential = fixture.application(
                application,
                "slot=0 " + keysOf.apply(application) + RIGHTS,
                "slot=0 label=kms-wrapping-key allow=create,unwrap");
        warmUp(new VaultClient(fixture, credential), application);
        Changes changes = changes(row.via(), application, credential);
        changes.prepare("create", application + "-second").sendSuccessfully();
        Request request = changes.prepare(row.change(), application + "-key");
        List<Answer> answers = new ArrayList<>();

        Cost cost = fixture.node().costOf(() -> answers.add(request.send()));

        assertThat(answers.getFirst().isSuccess()).as(answers.getFirst().text()).isEqualTo(row.commits() > 0);
        return cost;
    }

    /** Without digits, because the fixture's access keys do not tell all of them apart. */
    private String newApplication() {
        int number = applications++;
        return "app" + (char) ('a' + number / 26) + (char) ('a' + number % 26);
    }

    /** Opens the application's session, and gets the node a lease by using a key. */
    private static void warmUp(VaultClient client, String application) {
        var _ = client.post("demo/keys/" + application + "-first", "{}").data();
        var _ = client.post("demo/encrypt/" + application + "-first", "{'plaintext':'AA=='}")
                .data();
    }

    private Changes changes(Interface via, String application, String credential) {
        return switch (via) {
            case NATIVE ->
                new NativeChanges(new NativeClient(fixture, NativeClient.Encoding.REST, credential, KmsFixture.TOKEN));
            case VAULT -> new VaultChanges(new VaultClient(fixture, credential));
            case AWS -> new AwsChanges(new AwsClient(fixture, application));
            case AZURE -> new AzureChanges(new AzureClient(fixture, credential, "demo.example.org"));
            case KMIP -> new KmipChanges(KmipClient.of(fixture, credential));
        };
    }
}
