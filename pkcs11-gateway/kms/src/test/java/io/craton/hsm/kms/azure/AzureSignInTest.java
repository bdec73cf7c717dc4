package io.craton.hsm.kms.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The challenge, the token endpoints, and the choice of a token by the host name. */
class AzureSignInTest {
    private static final String RESOURCE = "https://kms.example.org:7110";

    private final KmsFixture fixture = new KmsFixture();

    @ParameterizedTest
    @CsvSource({
        "demo.kms.example.org:7110," + RESOURCE,
        "kms.example.org,https://example.org",
        "192.0.2.11:7110,api://11:7110"
    })
    void challengesForAResourceThatTheManagedIdentityServes(String host, String resource) {
        KmsResponse challenge =
                fixture.send(KmsFixture.request("POST", "/keys/a/create", Map.of("host", host), new byte[0]));

        assertThat(challenge.status()).isEqualTo(401);
        assertThat(challenge.headers())
                .containsEntry(
                        "www-authenticate",
                        "Bearer authorization=\"https://" + host + "/azure\", resource=\"" + resource + "\"");
        Reply token = managedIdentity(host, resource, KmsFixture.OWNER);
        assertThat(Long.parseLong(token.at("/expires_on").textValue()))
                .isGreaterThan(Instant.now().getEpochSecond());
        new AzureClient(fixture, token.text("/access_token"), host).create("a", "'kty':'oct'");
    }

    private Reply managedIdentity(String host, String resource, String credential) {
        return new Reply(fixture.send(KmsFixture.request(
                "GET",
                "/azure/token?api-version=2019-08-01&resource=" + resource,
                Map.of("host", host, "x-identity-header", credential),
                new byte[0])));
    }

    @Test
    void issuesNoTokenForOtherServicesOrWrongCredentials() {
        managedIdentity("kms.example.org:7110", RESOURCE, KmsFixture.OWNER).at("");
        managedIdentity(AzureClient.HOST, "https://storage.azure.com/", KmsFixture.OWNER)
                .isError(400, "invalid_request");
        managedIdentity(AzureClient.HOST, RESOURCE, "guessed").isError(401, "invalid_client");

        AzureClient client = AzureClient.of(fixture);
        String line = "POST /azure/oauth2/v2.0/token";
        String form = "grant_type=%s&client_id=%s&client_secret=%s&scope=openid+%s/.default";
        client.send(line, form, "client_credentials", "owner", KmsFixture.OWNER, RESOURCE)
                .at("");
        client.send(line, form, "client_credentials", "other", KmsFixture.OWNER, RESOURCE)
                .isError(401, "client_id");
        client.send(line, form, "client_credentials", "owner", "guessed", RESOURCE)
                .isError(401, "invalid_client");
        client.send(line, form, "client_credentials", "owner", KmsFixture.OWNER, "https://vault.azure.net")
                .isError(400, "resource");
        client.send(line, form, "password", "owner", KmsFixture.OWNER, RESOURCE).isError(400, "grant_type");
    }

    /** Azure's JCA provider uses this endpoint, and derives the resource from the URL of the vault. */
    @ParameterizedTest
    @CsvSource({"demo.kms.example.org:7110," + RESOURCE, "127.0.0.1:8200,https://0.0.1:8200"})
    void issuesTokensAtTheFirstVersionOfTheEndpoint(String host, String resource) {
        AzureClient client = new AzureClient(fixture, "", host);
        String line = "POST /azure/oauth2/token";
        String form = "grant_type=client_credentials&client_id=owner&client_secret=%s&resource=%s";

        Reply token = client.send(line, form, KmsFixture.OWNER, resource);

        assertThat(token.text("/resource")).isEqualTo(resource);
        new AzureClient(fixture, token.text("/access_token"), host).create("a", "'kty':'oct'");
        client.send(line, form, KmsFixture.OWNER, "https://vault.azure.net").isError(400, "resource");
        client.send(line, form, "guessed", resource).isError(401, "invalid_client");
    }

    @Test
    void selectsOneOfSeveralTokensByTheHostName() {
        fixture.addUnattendedToken(1, "payroll");
        String both =
                fixture.application("both", "slot=0 keys=all allow=use,create", "slot=1 keys=all allow=use,create");

        new AzureClient(fixture, both, "payroll.example.org").create("a", "'kty':'oct'");

        assertThat(new AzureClient(fixture, both, "demo.example.org").list("/keys"))
                .isEmpty();
        new AzureClient(fixture, both, "kms.example.org").send("GET /keys").isError(404, "token");
    }
}
