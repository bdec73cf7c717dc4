package io.craton.hsm.kms.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.AwsPolicy;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AwsPoliciesTest {
    private static final String ROOT = "{'AWS':'arn:aws:iam::111122223333:root'}";
    private static final String ROLE = "{'AWS':['arn:aws:iam::111122223333:role/shop']}";
    private static final String DELEGATION = allow(ROOT, "'kms:*'");
    private static final String DENYING =
            policy(DELEGATION, allow(ROLE, "'kms:Decrypt'").replace("Allow", "Deny"));

    private final KmsFixture fixture = new KmsFixture();
    private final AwsClient client = new AwsClient(fixture, "owner");

    @Test
    void returnsPoliciesThatOnlyDelegateAsTheyWereGiven() {
        String key = client.create();
        String conditional =
                allow(ROLE, "['kms:CreateGrant'],'Condition':{'Bool':{'kms:GrantIsForAWSResource':'true'}}");

        for (String policy : List.of(
                policyOf(key),
                policy(allow("'*'", "['kms:*']")),
                policy(allow("{'AWS':'111122223333'}", "'*'")),
                policy(DELEGATION.replace("arn:aws:", "arn:aws-us-gov:")),
                policy(allow(ROLE, "['kms:Encrypt','kms:Describe*']"), DELEGATION, conditional))) {
            put(client, key, policy).ok();
            assertThat(policyOf(key)).isEqualTo(policy);
            assertThat(policyOf(create("", policy).text("KeyId"))).isEqualTo(policy);
        }
    }

    @Test
    void refusesAllOtherPoliciesAndLeavesNoKey() {
        String key = client.create();
        String before = policyOf(key);

        for (String policy : List.of(
                DENYING,
                policy(allow(ROLE, "'kms:*'")),
                policy(allow(ROOT, "'kms:Encrypt'")),
                policy(allow(ROOT, "'kms:*','Condition':{}")),
                policy(DELEGATION.replace("'Resource':'*'", "'Resource':'other'")),
                policy(DELEGATION, DELEGATION.replace("Action", "NotAction")),
                policy(DELEGATION, DELEGATION.replace("Principal", "NotPrincipal")),
                policy(DELEGATION, DELEGATION.replace("1111", "4444")),
                policy(DELEGATION, allow("{'AWS':'shop'}", "'kms:*'")),
                policy(DELEGATION, allow("{'AWS':'*','Service':'s3.amazonaws.com'}", "'kms:Decrypt'")))) {
            for (Reply reply :
                    List.of(put(client, key, policy), create("", policy), create("'Origin':'EXTERNAL',", policy))) {
                reply.fails("UnsupportedOperation", "application grant", "unenforced-aws-policies");
            }
        }
        for (String malformed : List.of("", "{}", "[]", policy(), policy("{}"), DENYING.replace("Version", "V"))) {
            create("", malformed).fails("MalformedPolicyDocument");
        }

        assertThat(policyOf(key)).isEqualTo(before);
        assertThat(fixture.keys().list("").keys()).hasSize(1);
    }

    @Test
    void storesOtherPoliciesOnlyWhileTheTokenIsExempt() {
        allowUnenforced(true);
        String key = create("", DENYING).text("KeyId");
        client.decrypt(client.encrypt(key).bytes("CiphertextBlob")).ok();

        allowUnenforced(false);
        put(client, key, DENYING).fails("UnsupportedOperation");
        List<KeyEdit> edits = List.of(new KeyEdit.SetAwsPolicy(new AwsPolicy("{}", false)));
        assertThatThrownBy(() -> fixture.keys().generate("k", KeySpec.named("ec"), KeyProperties.DEFAULT.with(edits)))
                .hasMessageContaining("unenforced-aws-policies");
        client.call("UpdateKeyDescription", "'KeyId':'%s','Description':'orders'", key)
                .ok();
        client.on(key, "RotateKeyOnDemand").ok();
        assertThat(policyOf(key)).isEqualTo(DENYING);
    }

    @Test
    void keepsTheLongestTextsThroughAnImportAndItsDeletion() throws GeneralSecurityException {
        String longest = policy(DELEGATION)
                + " ".repeat(AwsPolicy.MAX_BYTES - policy(DELEGATION).length());
        String description = "d".repeat(8_192);
        create("", longest + " ").fails("LimitExceeded");
        client.call("CreateKey", "'Description':'%s'", description + "d").fails("Validation");
        Reply parameters = AwsImportTest.announce(
                client,
                "k",
                "'Description':'" + description + "','Policy':" + quoted(longest) + ",",
                "RSAES_OAEP_SHA_256");
        for (int i = 0; i < 50; i++) {
            client.call("TagResource", "'KeyId':'k','Tags':[{'TagKey':'%0128d','TagValue':'%0256d'}]", i, i)
                    .ok();
        }
        Runnable check = () -> {
            assertThat(policyOf("k")).isEqualTo(longest);
            assertThat(client.on("k", "DescribeKey").text("Description")).isEqualTo(description);
            assertThat(client.on("k", "ListResourceTags").all("TagKey")).hasSize(50);
        };

        check.run();
        AwsImportTest.send(client, parameters, AwsCryptographyTest.oaep(parameters, new byte[32]))
                .ok();
        check.run();
        client.on("k", "DeleteImportedKeyMaterial").ok();
        check.run();
    }

    @Test
    void changesAPolicyOnlyWithTheRightsToChangeTheKey() {
        String key = client.create();
        AwsClient user = client.as("user", "slot=0 keys=all allow=use,create,lifecycle");

        put(user, key, policy(DELEGATION)).fails("AccessDenied", "create,destroy");
        put(client, key, policy(DELEGATION)).ok();
        client.on(key, "ScheduleKeyDeletion").ok();

        assertThat(user.on(key, "GetKeyPolicy").text("Policy")).isEqualTo(policy(DELEGATION));
    }

    @Test
    void listsNoGrants() {
        assertThat(List.of(
                        client.call("ListGrants", "'KeyId':'%s','GrantId':'a','Limit':1", client.create()),
                        client.call("ListRetirableGrants", "'RetiringPrincipal':'a'")))
                .allSatisfy(it -> assertThat(it.ok().get("Grants")).isEmpty());
    }

    private void allowUnenforced(boolean isAllowed) {
        List<Exemption> exemptions = isAllowed ? List.of(Exemption.UNENFORCED_AWS_POLICIES) : List.of();
        fixture.node().setPolicy(new SlotId(0), new TokenPolicy(KeyPolicy.STRICT, exemptions));
    }

    private static String allow(String principal, String action) {
        return "{'Effect':'Allow','Principal':%s,'Action':%s,'Resource':'*'}".formatted(principal, action);
    }

    private static String policy(String... statements) {
        return ("{\n  'Version': '2012-10-17',\n  'Statement': [" + String.join(",", statements) + "]}")
                .replace('\'', '"');
    }

    private static String quoted(String policy) {
        return new String(Json.write(policy), UTF_8);
    }

    private Reply create(String fields, String policy) {
        return client.call("CreateKey", fields + "'Policy':%s", quoted(policy));
    }

    private static Reply put(AwsClient caller, String key, String policy) {
        return caller.call("PutKeyPolicy", "'KeyId':'%s','Policy':%s", key, quoted(policy));
    }

    private String policyOf(String key) {
        return client.on(key, "GetKeyPolicy").text("Policy");
    }
}
