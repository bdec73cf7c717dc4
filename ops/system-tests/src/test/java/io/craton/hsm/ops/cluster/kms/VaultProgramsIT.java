package io.craton.hsm.ops.cluster.kms;

import static io.craton.hsm.ops.cluster.Guide.CHECK;
import static io.craton.hsm.ops.cluster.Guide.SET_UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.nimbusds.jose.JOSEException;
import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.TerraformProvider;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified clients of the Vault API follow their guides, with one node. */
@Tag("own-cluster")
@Tag("long")
class VaultProgramsIT {
    @TempDir
    static Path root;

    private static TestCluster cluster;
    private static KmsGuides guides;

    @BeforeAll
    static void start() throws IOException {
        ProgramHost.needs("haproxy", "curl");
        cluster = TestCluster.up(1);
        guides = new KmsGuides(cluster, root);
        guides.startHaproxy();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (guides != null) {
            guides.stop();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void terraformsProviderAppliesFindsNoDriftAndDestroys() throws IOException {
        ProgramHost host = guides.registered("terraform", CondaProgram.OPENTOFU.path());
        TerraformProvider.VAULT.mirrorIn(host.root());
        Guide guide = host.guide("vault.md#terraforms-vault-provider");

        assertThat(guide.follow(SET_UP)).contains("4 added");
        assertThat(guide.follow(CHECK)).contains("No changes.");
        assertThat(host.operate("key list --token " + cluster.token())).contains("infra-orders");
        assertThat(guide.follow("Remove everything")).contains("4 destroyed");
        assertThat(host.operate("key list --token " + cluster.token())).doesNotContain("infra-orders");
    }

    @Test
    void vaultAgentSignsInAtANestedKubernetesPathAndRenewsItsToken() throws IOException, JOSEException {
        ProgramHost host = guides.registered("agent", CondaProgram.VAULT.path());
        Guide guide = guides.addressed(host.guide("vault.md#vault-agent")).with("\"www\"", "\"agent\"");
        host.operate("application grant www --token " + cluster.token() + " --key web/database --allow create");
        host.run(". etc/craton-hsm/kms.env; vault kv put secret/web/database password=correct-horse");
        String jwt = new RegisteredIssuer(AdminProgram.demo(cluster, host.root()), "agent", host.root())
                .jwt(Duration.ofMinutes(10));
        host.run("rm etc/craton-hsm/api.token; mkdir -p var/run/secrets/tokens run/web");
        Files.writeString(host.root().resolve("var/run/secrets/tokens/craton"), jwt);

        KmsGuides.awaitServer(host, guide.start(SET_UP), KmsGuides.check(guide, "correct-horse"));

        await().atMost(ProgramHost.DEADLINE)
                .untilAsserted(() -> assertThat(host.log()).content().contains("renewed auth token"));
    }

    /** A sign-in lasts an hour, so the agent gets a child that ends unless it is really extended. */
    @Test
    void vaultAgentKeepsAPeriodicTokenAlive() throws IOException {
        ProgramHost host = guides.registered("periodic", CondaProgram.VAULT.path());

        assertThat(host.run("""
                . etc/craton-hsm/kms.env
                vault token create -period=9s -field=token >child.token
                echo 'auto_auth { method "token_file" { config = { token_file_path = "child.token" } }
                      sink "file" { config = { path = "sink.token" } } }' >agent.hcl
                timeout 14 vault agent -config=agent.hcl || true
                VAULT_TOKEN=$(cat child.token) vault token lookup
                """)).containsPattern("display_name +periodic");
    }

    @Test
    void theVaultCommandSignsInWithAClientCertificate() throws IOException {
        ProgramHost host = guides.registered("certified", CondaProgram.VAULT.path());
        Guide guide = host.guide("vault.md#the-vault-command")
                .with("n1.example.org:7110", "127.0.0.1:" + cluster.kmsPort("n1"));
        guide.follow(SET_UP);
        assertThat(guide.follow("With a child token")).contains("token_duration", "Success");
        AdminProgram.demo(cluster, host.root())
                .done(guide.adminCommands("With a client certificate")
                        .getFirst()
                        .replace(" www ", " certified ")
                        .replace("--out ", "--out " + host.root() + "/"));
        host.run("rm etc/craton-hsm/api.token; cp www/client.* " + cluster.caFile() + " etc/craton-hsm");

        assertThat(guide.follow("With a client certificate")).contains("correct horse");
    }

    @Test
    void jsignSignsWithATransitKey() throws IOException {
        ProgramHost.needs("osslsigncode", "objcopy");
        ProgramHost host = guides.registered("jsign", CondaProgram.VAULT.path());
        host.run("""
                ln -s %s .
                echo 'int start(void) { return 0; }' >program.c
                gcc -nostdlib -shared -Wl,-e,start -o program.so program.c
                objcopy -j .text -j .dynamic -j .dynsym -O efi-app-x86_64 program.so program.exe
                """.formatted(Repository.resolve("ops/system-tests/target/test-programs/jsign.jar")));
        Guide guide = host.guide("vault.md#jsign-with-the-vault-api");
        guide.follow(SET_UP);
        host.grants().keepOnlyUse(guide);

        assertThat(guide.follow(CHECK)).contains("Signature verification: ok");
    }

    @Test
    void renewalsAndRevocationsHaveALimitedRateAndOutlastARestart() throws IOException {
        ProgramHost host = guides.registered("restarted", CondaProgram.VAULT.path());
        String address = ". etc/craton-hsm/kms.env; ";
        assertThat(host.run(address + """
                vault token create -field=token >revoked.token
                VAULT_TOKEN=$(cat revoked.token) vault token lookup | grep '^orphan  *false'
                vault token create -field=token -ttl=10m >renewed.token
                VAULT_TOKEN=$(cat revoked.token) vault token revoke -self
                VAULT_TOKEN=$(cat renewed.token) vault token renew -increment=5h
                post() { curl -s --cacert $VAULT_CACERT -X POST -H "X-Vault-Token: $1" $VAULT_ADDR/v1/auth/token/$2; }
                for child in $(for i in $(seq 60); do post $VAULT_TOKEN create; done | grep -o 'craton_signin_[^"]*'); do
                    post $child revoke-self &
                done
                wait
                """)).contains("5 tokens a second");

        cluster.signal("n1", "KILL");
        cluster.start("n1", Map.of());

        await().atMost(ProgramHost.DEADLINE)
                .untilAsserted(() -> assertThat(host.run(address + """
                        VAULT_TOKEN=$(cat renewed.token) vault token lookup
                        ! VAULT_TOKEN=$(cat revoked.token) vault token lookup
                        """))
                        .containsPattern("ttl +4h")
                        .contains("permission denied"));
    }

    /** Unlike the nodes of other tests, this one has no exemption. */
    @Test
    void signsAnEcdsaDigestOfAnyLengthButThatOfSha1() throws IOException {
        ProgramHost host = guides.registered("digests", CondaProgram.VAULT.path());
        host.operate("application grant www --token " + cluster.token() + " --key digests --allow use,create");

        assertThat(host.run("""
                . etc/craton-hsm/kms.env
                vault write transit/keys/digests type=ecdsa-p256
                vault write transit/sign/digests prehashed=true input=$(head -c 21 /dev/zero | base64)
                ! vault write transit/sign/digests prehashed=true input=$(head -c 20 /dev/zero | base64)
                """)).contains("sha1-hash-signed");
    }

    @Test
    void cephsGatewayStoresObjectsOnlyWhileItHasItsGrant() throws IOException, InterruptedException {
        ProgramHost.needs("radosgw", "ceph-mon", "ceph-osd");
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/boto3")), "python3-boto3 is not installed");
        ProgramHost host = guides.registered("ceph");
        int port = FreePorts.take();
        Guide guide = guides.addressed(host.guide("ceph.md"))
                .with("https://s3.example.org", "http://127.0.0.1:" + port)
                .with("/usr/bin/python3", "AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test /usr/bin/python3");
        guide.follow(SET_UP);

        KmsGuides.awaitServer(host, startCeph(host, port), KmsGuides.check(guide, "order 1001"));

        host.grants().removeAll();
        assertThatThrownBy(() -> guide.follow(CHECK)).hasMessageContaining("Failed to retrieve the actual key");
        host.stop();
    }

    /** One monitor, one OSD in memory, and a gateway without TLS. */
    private static Process startCeph(ProgramHost host, int port) throws IOException {
        String conf = "export CEPH_CONF=$PWD/etc/ceph/ceph.conf; ";
        host.run(conf + """
                mkdir mon osd
                fsid=$(cat /proc/sys/kernel/random/uuid)
                cat >>$CEPH_CONF <<END
                rgw_frontends = beast endpoint=127.0.0.1:%2$d
                rgw_crypt_require_ssl = false
                rgw_data = $PWD
                [global]
                fsid = $fsid
                mon_host = v2:127.0.0.1:%1$d
                public_addr = 127.0.0.1
                cluster_addr = 127.0.0.1
                auth_cluster_required = none
                auth_service_required = none
                auth_client_required = none
                ms_mon_client_mode = crc
                run_dir = $PWD
                crash_dir = $PWD
                log_file = $PWD/\\$name.log
                mon_cluster_log_file = $PWD/cluster.log
                mon_data = $PWD/mon
                mon_data_avail_crit = 0
                osd_data = $PWD/osd
                osd_objectstore = memstore
                osd_pool_default_size = 1
                osd_pool_default_pg_num = 1
                rgw_rados_pool_pg_num_min = 1
                osd_crush_chooseleaf_type = 0
                END
                monmaptool --create --fsid $fsid --addv a '[v2:127.0.0.1:%1$d]' monmap
                ceph-mon -i a --mkfs --monmap monmap
                """.formatted(FreePorts.take(), port));
        host.start("bash", "-ec", conf + "exec ceph-mon -f -i a");
        host.run(
                conf + "id=$(cat /proc/sys/kernel/random/uuid); ceph osd new $id; ceph-osd -i 0 --mkfs --osd-uuid $id");
        host.start("bash", "-ec", conf + "exec ceph-osd -f -i 0");
        host.run(conf + "radosgw-admin user create --uid=test --display-name=test --access-key=test --secret=test");
        return host.start("bash", "-ec", conf + "exec radosgw -f");
    }
}
