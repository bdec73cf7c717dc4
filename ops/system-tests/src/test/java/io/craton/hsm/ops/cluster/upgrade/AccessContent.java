package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Who may do what: a JWT, revoked credentials, a narrow grant, operators with roles, and approval rules. */
final class AccessContent implements Content {
    private static final String SIGN = "/kms/v1/tokens/TOKEN/keys/%s/sign";
    private static final Map<String, String> MESSAGE = Map.of("message", Shop.DATA);
    private static final String ISSUER = "https://issuer.invalid";

    private final OldCluster cluster;
    private final OldAdmin admin;
    private String jwt = "";

    AccessContent(OldCluster cluster, OldAdmin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    @Override
    public void create(String node) throws Exception {
        admin.done("key generate --type ec --label granted" + cluster.inToken());
        admin.done("key generate --type ec --label withheld" + cluster.inToken());
        String grant = " --for native --key granted --token " + cluster.nodes().token();
        jwt = trustNewIssuer();
        admin.done("application onboard job --credential jwt:ci,sub=job" + grant);
        admin.done("application set job --signatures-per-second 543");
        admin.done("application onboard revoked --out " + cluster.file("revoked") + grant);
        admin.done("application revoke revoked --yes");

        for (String operator : List.of("alice", "mallory")) {
            admin.done(
                    "operator certificate create " + operator + " --group viewers --out " + cluster.file("operators"));
            admin.done("operator grant auditor --name " + operator);
        }
        admin.done("operator certificate revoke mallory --yes");
        admin.done("token create --slot 1 --label attended --attended --min-pin-length 9 --so-pin-file "
                + cluster.file("so.pin") + " --pin-file " + cluster.nodes().pinFile());
        admin.done("key generate --type ec --label behind-pin" + inAttendedToken());
        admin.done("attest certify --self-signed --yes");
        admin.done("backup schedule --every 7d --keep-count 321");
        admin.done("approval require destruction 2 --token attended");
        assertThat(admin.run("token delete --yes --token attended").exitCode()).isEqualTo(ExitCode.APPROVAL_PENDING);
    }

    private String inAttendedToken() {
        return " --token attended --pin-file " + cluster.nodes().pinFile();
    }

    /** Returns a JWT of that issuer. */
    private String trustNewIssuer() throws Exception {
        ECKey key = new ECKeyGenerator(Curve.P_256).generate();
        admin.done("application jwt-issuer set ci --issuer " + ISSUER + " --audience craton --jwks-file "
                + Files.writeString(cluster.file("jwks.json"), new JWKSet(key).toString()));
        SignedJWT signed = new SignedJWT(
                new JWSHeader(JWSAlgorithm.ES256),
                JWTClaimsSet.parse(Map.of(
                        "iss",
                        ISSUER,
                        "aud",
                        "craton",
                        "sub",
                        "job",
                        "exp",
                        Instant.now().plus(Duration.ofHours(3)).getEpochSecond())));
        signed.sign(new ECDSASigner(key));
        return signed.serialize();
    }

    @Override
    public void check(String node) throws Exception {
        TestCluster nodes = cluster.nodes();
        BearerClient job = new BearerClient(nodes, node, jwt);
        job.post(SIGN.formatted("granted"), MESSAGE);
        assertThat(job.send("POST", SIGN.formatted("withheld"), MESSAGE).statusCode())
                .isIn(403, 404);
        String revoked = Files.readString(cluster.file("revoked/api.token")).strip();
        assertThat(new BearerClient(nodes, node, revoked)
                        .send("POST", SIGN.formatted("granted"), MESSAGE)
                        .statusCode())
                .isIn(401, 403);

        AdminProgram today = AdminProgram.demo(nodes, nodes.home());
        today.done("audit search --limit 1" + AdminProgram.as(nodes, "alice"));
        assertThat(today.run("backup create" + AdminProgram.as(nodes, "alice")).exitCode())
                .isEqualTo(ExitCode.DENIED);
        assertThat(today.run("token list" + AdminProgram.as(nodes, "mallory")).exitCode())
                .isNotZero();
        today.done("key csr --subject CN=attended behind-pin" + inAttendedToken());
        assertThat(nodes.signIn(node))
                .as("the session of the break-glass account")
                .isNotEmpty();
    }
}
