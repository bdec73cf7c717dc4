package io.craton.hsm.kms.aws;

import static io.craton.hsm.kms.aws.AwsClient.DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class XksTest {
    private static final String KEY = "/kms/xks/v1/keys/ebs/";
    private static final String HEALTH = "/kms/xks/v1/health";
    private static final String GCM = ",'encryptionAlgorithm':'AES_GCM','additionalAuthenticatedData':'%s'";
    private static final List<String> PARTS =
            List.of("ciphertextMetadata", "initializationVector", "ciphertext", "authenticationTag");

    private final KmsFixture fixture = new KmsFixture();
    private final AwsClient owner = new AwsClient(fixture, "owner");
    private AwsClient aws =
            owner.as("aws", "slot=0 label=ebs allow=encrypt,decrypt").in("us-east-1");

    @Test
    void encryptsAsTheSpecificationSays() throws GeneralSecurityException {
        try (SuppliedKey value = SuppliedKey.ofValue(
                KeySpec.named("aes"), new byte[32], fixture.keys().secretMemory())) {
            fixture.keys().importKey("ebs", value, KeyProperties.DEFAULT);
        }
        Reply encrypted = call(
                KEY + "encrypt",
                GCM + ",'plaintext':'%s','ciphertextDataIntegrityValueAlgorithm':'SHA_256'",
                new byte[] {7},
                DATA);
        Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
        gcm.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(new byte[32], "AES"),
                new GCMParameterSpec(128, encrypted.bytes("initializationVector")));
        gcm.updateAAD(new byte[] {0, 1, 7, 4});
        gcm.updateAAD(encrypted.bytes("ciphertextMetadata"));
        gcm.update(encrypted.bytes("ciphertext"));
        MessageDigest digest = Sha256.newDigest();
        digest.update((byte) 7);
        PARTS.forEach(it -> digest.update(encrypted.bytes(it)));

        assertThat(gcm.doFinal(encrypted.bytes("authenticationTag"))).isEqualTo(DATA);
        assertThat(encrypted.bytes("ciphertextDataIntegrityValue")).isEqualTo(digest.digest());
    }

    @Test
    void decryptsAfterARotationUnlessAPartWasChanged() {
        owner.named("ebs", "").ok();
        Reply encrypted = encrypt(DATA);
        owner.on("ebs", "RotateKeyOnDemand").ok();

        assertThat(decrypt(DATA, encrypted::bytes).bytes("plaintext")).isEqualTo(DATA);
        decrypt(new byte[0], encrypted::bytes).fails("InvalidCiphertext");
        for (String part : PARTS) {
            byte[] changed = encrypted.bytes(part);
            changed[3] ^= 3;
            for (byte[] wrong : List.of(changed, new byte[0], new byte[4])) {
                decrypt(DATA, it -> it.equals(part) ? wrong : encrypted.bytes(it))
                        .fails("InvalidCiphertext");
            }
        }
        assertThat(decrypt(new byte[8_192], encrypt(new byte[8_192])::bytes).bytes("plaintext"))
                .hasSize(8_192);
        encrypt(new byte[8_193]).fails(501, "UnsupportedOperation");
        Runnable uses = () -> {
            decrypt(DATA, encrypt(DATA)::bytes).ok();
            call(KEY + "metadata", "").ok();
        };
        fixture.assertRequestsOnceCached(uses, "Encrypt", "Decrypt");
    }

    @Test
    void stopsWhenAnOperatorSuspendsOrDisablesTheKey() {
        owner.named("ebs", "").ok();
        Reply encrypted = encrypt(DATA);
        assertThat(call(KEY + "metadata", "").response().body())
                .isEqualTo(
                        AwsClient.json("'keySpec':'AES_256','keyUsage':['ENCRYPT','DECRYPT'],'keyStatus':'ENABLED'"));

        fixture.keys().states().set(owner.stored("ebs"), KeyState.SUSPENDED, "test");
        assertThat(call(KEY + "metadata", "").text("keyStatus")).isEqualTo("DISABLED");
        encrypt(DATA).fails("InvalidState");
        fixture.keys().states().set(owner.stored("ebs"), KeyState.ACTIVE, "test");
        owner.disableAsOperator("ebs");
        assertThat(call(KEY + "metadata", "").text("keyStatus")).isEqualTo("DISABLED");
        decrypt(DATA, encrypted::bytes).fails("InvalidState");
    }

    @Test
    void answersWithTheErrorsOfTheSpecification() {
        Reply missing = call("/kms/xks/v1/keys/other/metadata", "");
        owner.named("other", "").ok();
        fixture.keys().generate("ebs", KeySpec.named("aes-128"), KeyProperties.DEFAULT);

        missing.fails(404, "KeyNotFound");
        assertThat(call("/kms/xks/v1/keys/other/metadata", "").body()).isEqualTo(missing.body());
        encrypt(DATA).fails("InvalidKeyUsage");
        call(KEY + "encrypt", ",'plaintext':'AAAA','encryptionAlgorithm':'AES_CBC'")
                .fails("Validation");
        call(KEY + "sign", "").fails(404, "InvalidUriPath");
        aws.send(aws.signed(HEALTH, "kms", Map.of(), DATA)).fails(401, "AuthenticationFailed");
        aws.send(aws.signed(HEALTH, "kms-xks-proxy", Map.of(), DATA).withBody(new byte[0]))
                .fails(401, "AuthenticationFailed");
        assertThat(fixture.send(KmsFixture.request("GET", HEALTH, Map.of(), new byte[0]))
                        .status())
                .isEqualTo(405);
        aws = owner.as("reader", "slot=0 keys=all allow=decrypt");
        call("/kms/xks/v1/keys/other/encrypt", GCM + ",'plaintext':'AAAA'", DATA)
                .fails(403, "AccessDenied");
    }

    @Test
    void checksItsHealthWithAKeyOfItsOwn() {
        assertThat(fixture.requestsOf(
                        () -> assertThat(call(HEALTH, "").all("healthStatus")).containsExactly("ACTIVE")))
                .endsWith("GenerateKey", "Encrypt", "Decrypt", "DestroyObject");

        fixture.addUnattendedToken(1, "payroll");
        aws = owner.as("both", "slot=0,1 label=ebs allow=encrypt");
        call(HEALTH, "").fails(404, "InvalidUriPath");
        call("/payroll" + HEALTH, "").ok();
    }

    @Test
    void worksInApprovedMode() {
        aws = new AwsClient(new KmsFixture(InMemoryNode.inApprovedMode()), "owner");
        aws.named("ebs", "").ok();

        call(HEALTH, "").ok();
        decrypt(DATA, encrypt(DATA)::bytes).ok();
    }

    private Reply encrypt(byte[] data) {
        return call(KEY + "encrypt", GCM + ",'plaintext':'%s'", data, data);
    }

    private Reply decrypt(byte[] additional, Function<String, byte[]> part) {
        String fields = PARTS.stream().map(it -> ",'" + it + "':'%s'").collect(Collectors.joining());
        return call(
                KEY + "decrypt",
                GCM + fields,
                Stream.concat(Stream.of(additional), PARTS.stream().map(part)).toArray());
    }

    private Reply call(String path, String fields, Object... values) {
        byte[] body = AwsClient.json(
                "'requestMetadata':{'kmsRequestId':'?','kmsOperation':'Future','future':1}" + fields, values);
        return aws.send(aws.signed(path, "kms-xks-proxy", Map.of(), body));
    }
}
