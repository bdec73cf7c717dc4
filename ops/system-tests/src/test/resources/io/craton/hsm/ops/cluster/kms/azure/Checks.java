import com.azure.core.credential.AccessToken;
import com.azure.core.credential.TokenCredential;
import com.azure.core.exception.ClientAuthenticationException;
import com.azure.core.exception.HttpResponseException;
import com.azure.core.exception.ResourceModifiedException;
import com.azure.core.exception.ResourceNotFoundException;
import com.azure.identity.ClientSecretCredentialBuilder;
import com.azure.identity.DefaultAzureCredentialBuilder;
import com.azure.security.keyvault.keys.KeyClient;
import com.azure.security.keyvault.keys.KeyClientBuilder;
import com.azure.security.keyvault.keys.cryptography.models.DecryptParameters;
import com.azure.security.keyvault.keys.cryptography.models.EncryptParameters;
import com.azure.security.keyvault.keys.cryptography.models.KeyWrapAlgorithm;
import com.azure.security.keyvault.keys.cryptography.models.SignatureAlgorithm;
import com.azure.security.keyvault.keys.models.CreateEcKeyOptions;
import com.azure.security.keyvault.keys.models.JsonWebKey;
import com.azure.security.keyvault.keys.models.KeyRotationLifetimeAction;
import com.azure.security.keyvault.keys.models.KeyRotationPolicy;
import com.azure.security.keyvault.keys.models.KeyRotationPolicyAction;
import com.azure.security.keyvault.keys.models.KeyType;
import com.azure.security.keyvault.secrets.SecretClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Checks the life of keys and secrets, and the errors, with Azure's SDK. AzureGuides runs it with assertions on. */
public class Checks {
    static final String URL = System.getenv("AZURE_KEYVAULT_URL");
    static final TokenCredential CREDENTIAL = new DefaultAzureCredentialBuilder().build();
    static final KeyClient KEYS = keys(CREDENTIAL);
    static final byte[] DATA = "a data key of thirty-two bytes..".getBytes();
    static final byte[] OTHER = new byte[32];

    public static void main(String[] arguments) throws Exception {
        ciphers();
        lifeOfAKey();
        lifeOfASecret();
        credentials();
        System.out.println("all checks passed");
    }

    static void ciphers() throws Exception {
        KEYS.importKey("billing-rsa", JsonWebKey.fromRsa(KeyPairGenerator.getInstance("RSA").generateKeyPair()));
        KEYS.createKey("billing-aes", KeyType.OCT_HSM);
        Map.of("billing-rsa", KeyWrapAlgorithm.RSA_OAEP, "billing-aes", KeyWrapAlgorithm.A256KW).forEach((name, algorithm) -> {
            var key = KEYS.getCryptographyClient(name);
            assert Arrays.equals(key.unwrapKey(algorithm, key.wrapKey(algorithm, DATA).getEncryptedKey()).getKey(), DATA);
        });
        var aes = KEYS.getCryptographyClient("billing-aes");
        var sealed = aes.encrypt(EncryptParameters.createA256GcmParameters(DATA, OTHER), null);
        byte[] text = sealed.getCipherText();
        var right = DecryptParameters.createA256GcmParameters(text, sealed.getIv(), sealed.getAuthenticationTag(), OTHER);
        var wrong = DecryptParameters.createA256GcmParameters(text, sealed.getIv(), sealed.getAuthenticationTag(), DATA);
        assert Arrays.equals(aes.decrypt(right, null).getPlainText(), DATA);
        refused(() -> aes.decrypt(wrong, null), HttpResponseException.class, "BadParameter");
    }

    static void lifeOfAKey() {
        String name = "billing-ec";
        var key = KEYS.createEcKey(new CreateEcKeyOptions(name).setExpiresOn(OffsetDateTime.now().plusYears(1)));
        var ec = KEYS.getCryptographyClient(name, key.getProperties().getVersion());
        Runnable sign = () -> ec.sign(SignatureAlgorithm.ES256, DATA);
        byte[] signature = ec.sign(SignatureAlgorithm.ES256, DATA).getSignature();
        assert ec.verify(SignatureAlgorithm.ES256, DATA, signature).isValid();
        assert !ec.verify(SignatureAlgorithm.ES256, OTHER, signature).isValid();
        var action = new KeyRotationLifetimeAction(KeyRotationPolicyAction.ROTATE).setTimeBeforeExpiry("P30D");
        KEYS.updateKeyRotationPolicy(name, new KeyRotationPolicy().setExpiresIn("P90D").setLifetimeActions(List.of(action)));
        assert KEYS.rotateKey(name).getProperties().getExpiresOn().isBefore(OffsetDateTime.now().plusDays(91));
        assert KEYS.listPropertiesOfKeyVersions(name).stream().count() == 2;

        KEYS.updateKeyProperties(key.getProperties().setEnabled(false));
        refused(sign, HttpResponseException.class, "KeyDisabled");
        refused(() -> KEYS.getKey(name, key.getProperties().getVersion()), ResourceModifiedException.class, "KeyDisabled");
        KEYS.updateKeyProperties(key.getProperties().setEnabled(true));
        KEYS.beginDeleteKey(name).waitForCompletion();
        refused(sign, ResourceNotFoundException.class, "KeyNotFound");
        refused(() -> KEYS.createKey(name, KeyType.EC), ResourceModifiedException.class, "ObjectIsDeletedButRecoverable");
        KEYS.beginRecoverDeletedKey(name).waitForCompletion();
        sign.run();
        KEYS.beginDeleteKey(name).waitForCompletion();
        KEYS.purgeDeletedKey(name);
        refused(() -> KEYS.getKey("demo"), ResourceNotFoundException.class, "KeyNotFound");
        refused(() -> KEYS.createKey("foreign", KeyType.EC), HttpResponseException.class, "AccessDenied");
    }

    static void lifeOfASecret() {
        String name = "billing-pin";
        var secrets = new SecretClientBuilder().vaultUrl(URL).credential(CREDENTIAL).buildClient();
        var first = secrets.setSecret(name, "1").getProperties();
        // One more than a page holds.
        for (int i = 2; i <= 26; i++) {
            secrets.setSecret(name, Integer.toString(i));
        }
        assert secrets.listPropertiesOfSecretVersions(name).stream().count() == 26;
        assert secrets.updateSecretProperties(first.setContentType("pin").setEnabled(false)).getContentType().equals("pin");
        refused(() -> secrets.getSecret(name, first.getVersion()), ResourceModifiedException.class, "SecretDisabled");
        secrets.beginDeleteSecret(name).waitForCompletion();
        refused(() -> secrets.getSecret(name), ResourceNotFoundException.class, "SecretNotFound");
        secrets.beginRecoverDeletedSecret(name).waitForCompletion();
        assert secrets.getSecret(name).getValue().equals("26");
    }

    static void credentials() throws Exception {
        var client = new ClientSecretCredentialBuilder().authorityHost(URL).disableInstanceDiscovery().tenantId("azure").clientId("azure-java");
        keys(client.clientSecret(System.getenv("IDENTITY_HEADER")).build()).getKey("billing-aes");
        // The SDK wraps the exception of its sign-in library.
        refused(() -> keys(client.clientSecret("wrong").build()).getKey("billing-aes"), RuntimeException.class, "MsalServiceException");
        bearer(Files.readString(Path.of("valid.jwt"))).getKey("billing-aes");
        for (String token : List.of("wrong", Files.readString(Path.of("expired.jwt")))) {
            refused(() -> bearer(token).getKey("billing-aes"), ClientAuthenticationException.class, "Unauthorized");
        }
    }

    static KeyClient bearer(String token) {
        return keys(request -> Mono.just(new AccessToken(token, OffsetDateTime.now().plusHours(1))));
    }

    static KeyClient keys(TokenCredential credential) {
        return new KeyClientBuilder().vaultUrl(URL).credential(credential).buildClient();
    }

    static void refused(Runnable call, Class<?> type, String code) {
        try {
            call.run();
        } catch (RuntimeException e) {
            if (e.getClass() == type && e.getMessage().contains(code)) {
                return;
            }
            throw new AssertionError("expected " + type + " with " + code, e);
        }
        throw new AssertionError("not refused: " + code);
    }
}
