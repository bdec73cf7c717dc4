package io.craton.hsm.kms.aws;

import static io.craton.hsm.kms.aws.AwsClient.ARN;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    void namesTheStatementForWhichItRefusesAPolicy() {
        String key = client.create();
        String service = allow("{'Service':'logs.amazonaws.com'}", "'kms:Encrypt','Sid':'Logs'");
        Map<String, String> reasons = Map.of(
                DENYING,
                "Statement 2 has another Effect",
                policy(DELEGATION, DELEGATION, service),
                "Statement 3 (\\\"Logs\\\") names a service",
                policy(allow(ROLE.replace("1111", "4444"), "'kms:Sign'"), DELEGATION),
                "Statement 1 names a service, a second account",
                policy(DELEGATION, DELEGATION.replace("Action", "NotAction")),
                "Statement 2 has other elements",
                policy(allow(ROLE, "'kms:*'")),
                "No statement allows kms:*");

        reasons.forEach((policy, reason) -> {
            put(client, key, policy).fails("UnsupportedOperation", reason);
            create("", policy).fails("UnsupportedOperation", reason);
            create("'Origin':'EXTERNAL',", policy).fails("UnsupportedOperation", reason);
        });
    }

    @Test
    void storesOtherPoliciesOnlyWhileTheTokenIsExempt() {
        allowUnenforced(true);
        String key = create("", DENYING).text("KeyId");
        client.decrypt(client.encrypt(key).bytes("CiphertextBlob")).ok();

        allowUnenforced(false);
        put(client, key, DENYING).fails("UnsupportedOperation");
        List<KeyEdit> edits = List.of(new KeyEdit.SetAwsPolicy("{}", false));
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
    void storesGrantsOnlyWhileTheTokenIsExemptAndGivesNoAccessByThem() {
        String key = client.create();
        AwsClient user = client.as("user", "slot=0 keys=all allow=decrypt");
        for (String dryRun : List.of("", ",'DryRun':true")) {
            grant(client, key, dryRun).fails("UnsupportedOperation", "unenforced-aws-policies");
        }
        allowUnenforced(true);
        grant(user, key, "").fails("AccessDenied");
        grant(user, key, ",'DryRun':true").fails("AccessDenied");
        grant(client, key, ",'DryRun':true").fails("DryRunOperation");
        assertThat(grants(key)).isEmpty();

        Reply created = grant(client, key, "");
        String token = created.text("GrantToken");
        user.call("Encrypt", "'KeyId':'%s','Plaintext':'AAAA','GrantTokens':['%s']", key, token)
                .fails("AccessDenied");
        assertThat(AwsPolicy.of(fixture.keys()
                                .object(client.stored(key).selected())
                                .attributes())
                        .map(AwsPolicy::word))
                .contains("unenforced");

        allowUnenforced(false);
        user.call("RetireGrant", "'GrantToken':'%s'", token).fails("AccessDenied");
        client.call("RetireGrant", "'GrantToken':'%s','DryRun':true", token).fails("DryRunOperation");
        assertThat(grants(key)).containsExactly(created.text("GrantId"));
        client.call("RetireGrant", "'GrantToken':'%s'", token).ok();
        assertThat(grants(key)).isEmpty();
        client.call("RetireGrant", "'GrantToken':'%s'", token).fails("NotFound");
        client.call("RetireGrant", "'GrantToken':'a'").fails("InvalidGrantToken");
    }

    @Test
    void keepsGrantsAndThePolicyApartAndThroughARotation() {
        allowUnenforced(true);
        String key = client.create();
        String standard = policyOf(key);
        String fields = ",'Name':'n','Constraints':{'EncryptionContextSubset':{'a':'\\u0000'}}";
        String named = grant(client, key, fields).text("GrantId");
        assertThat(grant(client, key, fields).text("GrantId")).isEqualTo(named);
        String other = grant(client, key, "").text("GrantId");
        assertThat(policyOf(key)).isEqualTo(standard);

        put(client, key, DENYING).ok();
        client.on(key, "RotateKeyOnDemand").ok();
        client.call("RevokeGrant", "'KeyId':'%s','GrantId':'%s'", key, other).ok();

        assertThat(grants(key)).containsExactly(named);
        assertThat(policyOf(key)).isEqualTo(DENYING);
        assertThat(client.call("ListGrants", "'KeyId':'%s','GranteePrincipal':'user'", key)
                        .body())
                .contains("\"Operations\":[\"Encrypt\"]", "EncryptionContextSubset", ARN + "key/" + key);
        assertThat(client.call("ListGrants", "'KeyId':'%s','GrantId':'%s'", key, other)
                        .all("GrantId"))
                .isEmpty();
        put(client, key, DENYING + " ".repeat(AwsPolicy.MAX_BYTES - DENYING.length()))
                .fails("LimitExceeded", "together");
    }

    @Test
    void listsTheRetirableGrantsOfAllKeysInPages() {
        allowUnenforced(true);
        List<String> expected = new ArrayList<>();
        for (int count : List.of(3, 0, 1)) {
            String key = client.create();
            grant(client, key, ",'RetiringPrincipal':'other'").ok();
            for (int i = 0; i < count; i++) {
                expected.add(grant(client, key, ",'RetiringPrincipal':'me'").text("GrantId"));
            }
        }

        List<String> listed = new ArrayList<>();
        for (List<String> next = List.of(""); !next.isEmpty(); ) {
            String marker = next.getFirst().isEmpty() ? "" : ",'Marker':'" + next.getFirst() + "'";
            Reply page = client.call("ListRetirableGrants", "'RetiringPrincipal':'me','Limit':2" + marker);
            assertThat(page.all("GrantId")).hasSizeLessThan(3);
            listed.addAll(page.all("GrantId"));
            next = page.all("NextMarker");
        }

        assertThat(listed).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static Reply grant(AwsClient caller, String key, String fields) {
        return caller.call(
                "CreateGrant", "'KeyId':'%s','GranteePrincipal':'user','Operations':['Encrypt']" + fields, key);
    }

    private List<String> grants(String key) {
        return client.on(key, "ListGrants").all("GrantId");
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
