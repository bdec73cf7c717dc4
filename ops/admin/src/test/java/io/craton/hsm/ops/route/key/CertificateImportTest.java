package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Shell;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.ops.route.KeyFixture;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates find their keys, and replace the old ones, in whatever order they arrive. */
@Tag("full")
class CertificateImportTest {
    /**
     * {@code certificate NAME ISSUER [options]} writes NAME.key, unless it exists, and NAME.pem. {@code dated FROM UNTIL}
     * has "ca" issue leaf.pem for a period, in days from now.
     */
    private static final String FUNCTION = """
            certificate() {
                issuer="-CA $2.pem -CAkey $2.key"; [ $2 != - ] || issuer=
                [ -e $1.key ] || openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:${CURVE:-P-256} -out $1.key
                openssl req -x509 -key $1.key -subj /CN=${SUBJECT:-$1} $issuer -out $1.pem "${@:3}"
            }
            dated() {
                : >index; day() { date -u -d "$1 days" +%Y%m%d%H%M%SZ; }
                printf '[ca]\\ndefault_ca=c\\n[c]\\ndatabase=index\\nserial=serial\\npolicy=p\\n[p]\\nCN=supplied\\n' >ca.conf
                openssl req -new -key leaf.key -subj /CN=leaf -out leaf.csr
                openssl ca -batch -notext -config ca.conf -cert ca.pem -keyfile ca.key -md sha256 -rand_serial -outdir . \\
                    -startdate $(day $1) -enddate $(day $2) -in leaf.csr -out leaf.pem 2>ca.log
            }
            """;

    private final KeyFixture keys = new KeyFixture();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void replacesTheCertificateOfAKeyWithARenewedOne() {
        store(run("certificate ca -; certificate leaf ca -set_serial 1; cat leaf.key leaf.pem"), "web");
        String renewed = run("certificate leaf ca -set_serial 2; cat leaf.pem");

        assertThat(done(keys.call(AdminOperation.KEY_IMPORT_CHECK, "", Map.of("pem", renewed)))
                        .path("words")
                        .asText())
                .contains("replace the certificate of the key \"web\"");
        assertThat(serials("web")).containsExactly("1");
        assertThat(store(renewed).path("words").asText()).contains("Replaced the certificate", "token \"demo\"");
        assertThat(serials("web")).containsExactly("2");
        assertHasOneName("web");
        assertThat(store(renewed).path("objects")).isEmpty();

        store(run("certificate leaf ca -set_serial 3; cat leaf.key leaf.pem"), "web");
        assertThat(serials("web")).containsExactly("3");
    }

    @Test
    void replacesTheCertificateWithASelfSignedOne() {
        keys.generate("ec", "web");
        done(keys.call(AdminOperation.KEY_SELF_SIGN, "web", Map.of("subject", "CN=old")));

        JsonNode made = done(keys.call(AdminOperation.KEY_SELF_SIGN, "web", Map.of("subject", "CN=new")));

        JsonNode certificates = keys.show("web").path("certificates");
        assertThat(certificates.findValuesAsText("subject")).containsExactly("CN=new");
        assertThat(certificates.at("/0/object")).isEqualTo(made.path("object"));
    }

    @Test
    void selfSignsAKeyWithACertificateFromACaOnlyByForce() {
        store(run("certificate ca -; certificate leaf ca -set_serial 1; cat leaf.key leaf.pem"), "web");

        assertThat(refusal(keys.call(AdminOperation.KEY_SELF_SIGN, "web", Map.of("subject", "CN=leaf"))))
                .contains("a CA has issued it");
        assertThat(serials("web")).containsExactly("1");

        done(keys.call(AdminOperation.KEY_SELF_SIGN, "web", Map.of("subject", "CN=leaf", "force", true)));
        assertThat(serials("web")).hasSize(1).doesNotContain("1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dated -2 -1                   | has expired
            dated 1 90                    | is not valid before
            dated -60 10                  | is older
            certificate leaf - -days 9999 | is self-signed
            """)
    void replacesAValidCertificateWithOneThatIsNoRenewalOnlyByForce(String script, String flaw) {
        store(run("certificate ca -; certificate leaf ca; dated -1 30; cat leaf.key leaf.pem"), "web");
        List<String> valid = serials("web");
        String worse = run(script + "; cat leaf.pem");

        for (AdminOperation operation : List.of(AdminOperation.KEY_IMPORT_CHECK, AdminOperation.KEY_IMPORT)) {
            assertThat(refusal(keys.call(operation, "", Map.of("pem", worse)))).contains("no renewal", flaw);
        }
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", worse, "key", "web"))))
                .contains(flaw);
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", run("cat leaf.key") + worse))))
                .contains(flaw);
        assertThat(serials("web")).isEqualTo(valid);

        done(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", worse, "force", true)));
        assertThat(serials("web")).hasSize(1).isNotEqualTo(valid);
    }

    @Test
    void needsNoForceForAShorterRenewalOrAfterAnExpiredOrSelfSignedCertificate() {
        store(run("certificate ca -; certificate leaf - -days 3650; cat leaf.key leaf.pem"), "web");

        store(run("dated -30 300; cat leaf.pem"));
        store(run("dated -1 6; cat leaf.pem"));
        done(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", run("dated -2 -1; cat leaf.pem"), "force", true)));
        done(keys.call(AdminOperation.KEY_SELF_SIGN, "web", Map.of("subject", "CN=leaf")));
    }

    @Test
    void warnsOfACertificateThatExpiresEarlierOrMatchesNoKey() {
        store(run("certificate leaf - -days 30; cat leaf.key leaf.pem"), "web");

        assertThat(store(run("certificate leaf - -days 365; cat leaf.pem"))
                        .path("words")
                        .asText())
                .containsPattern("old certificate \\d{4}-.*, new certificate \\d{4}-")
                .doesNotContain("Warning", "No key");
        assertThat(store(run("certificate leaf - -days 20; cat leaf.pem"))
                        .path("words")
                        .asText())
                .contains("the new certificate expires earlier");
        assertThat(store(run("SUBJECT=leaf certificate other -; cat other.pem"))
                        .path("words")
                        .asText())
                .contains("No key in the token matches");
    }

    @Test
    void findsTheKeyOfAChainThatListsTheRootFirst() {
        store(run("certificate root -; certificate issuing root; certificate leaf issuing; cat leaf.key"), "web");

        store(run("cat root.pem issuing.pem leaf.pem"));

        assertHasOneName("web");
        assertThat(labels()).containsExactly("CN=issuing", "CN=root", "web");
    }

    @Test
    void givesTheLabelToTheEndOfAChain() {
        store(run("certificate root -; certificate leaf root; cat root.pem leaf.pem"), "web");

        assertThat(keys.show("web").at("/certificates/0/subject").asText()).isEqualTo("CN=leaf");
        store(run("cat leaf.key"), "web");
        assertHasOneName("web");
    }

    @Test
    void namesACertificateAfterAKeyThatArrivesLater() {
        store(run("certificate root -; certificate leaf root; cat root.pem leaf.pem"));

        store(run("cat leaf.key"), "web");

        assertHasOneName("web");
        assertThat(labels()).containsExactly("CN=root", "web");
    }

    @Test
    void doesNotNameTheCertificateOfAnApplicationAfterAKey() {
        plant("certificate leaf -; cat leaf.pem");

        store(run("cat leaf.key"), "web");

        assertThat(done(keys.call(AdminOperation.OBJECT_LIST, "", Map.of("label", "web")))
                        .findValuesAsText("objectClass"))
                .containsExactly("private-key", "public-key");
    }

    @Test
    void importsACertificateOfWhichAnApplicationHasACopy() {
        plant("certificate leaf -; cat leaf.pem");

        store(run("cat leaf.key leaf.pem"), "web");

        assertHasOneName("web");
    }

    @Test
    void exportsNoIssuerThatAnotherApplicationHasStored() {
        plant("certificate root -; certificate issuing root; cp issuing.pem real.pem; cat real.pem");
        store(run("certificate leaf issuing; cat leaf.key leaf.pem real.pem root.pem"), "web");
        plant("certificate evil -; certificate issuing evil -days 9999; cat issuing.pem");

        assertThat(chain("web")).isEqualTo(run("cat leaf.pem real.pem root.pem"));
    }

    @Test
    void exportsNoCertificateOfAnotherPublicKey() {
        store(run("certificate leaf -; cat leaf.key leaf.pem"), "web");
        Attributes foreign = parse("certificate other -; cat other.pem")
                .template("web", Octets.ofHex(keys.show("web").at("/key/id").asText()))
                .attributes()
                .toBuilder()
                .put(AttributeType.PUBLIC_KEY_INFO, Octets.EMPTY)
                .build();
        keys.as("tenant", 1, session -> new HsmRequest.CreateObject(session, Template.of(foreign)));

        assertThat(serials("web")).hasSize(2);
        assertThat(chain("web")).isEqualTo(run("cat leaf.pem"));
    }

    @Test
    void leavesTheCertificateOfACaInTheSameTokenAlone() {
        String chain = run("certificate ca - -set_serial 1; certificate leaf ca; cat leaf.pem ca.pem");
        store(run("certificate ca - -set_serial 2; cat ca.key ca.pem"), "ca");
        store(run("cat leaf.key"), "web");

        store(chain);

        assertThat(serials("ca")).contains("2");
        assertHasOneName("web");
    }

    /** Java cannot verify signatures on the second curve. */
    @ParameterizedTest
    @ValueSource(strings = {"P-256", "brainpoolP256r1"})
    void exportsTheIssuerThatSignedWhenTwoCasShareAName(String curve) {
        String all = "export CURVE=" + curve + "; for ca in first right last; do SUBJECT=CA certificate $ca -; done;"
                + " certificate leaf right; cat leaf.key first.pem right.pem leaf.pem last.pem";
        store(run(all), "web");

        assertThat(chain("web")).isEqualTo(run("cat leaf.pem right.pem"));
    }

    @Test
    void refusesAFileWhoseLabelOrIdIsTakenAndImportsNothingOfIt() {
        done(keys.call(AdminOperation.KEY_GENERATE, "", Map.of("type", "aes", "label", "web", "id", "c0ffee")));
        String pem = run("certificate ca -; certificate leaf ca; cat leaf.key leaf.pem ca.pem");

        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT_CHECK, "", Map.of("pem", pem, "label", "web"))))
                .contains("already has a key named \"web\"");
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", pem, "label", "x", "id", "c0ffee"))))
                .contains("already has a key with this ID");
        assertThat(refusal(
                        keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", run("cat leaf.pem"), "label", "web"))))
                .contains("does not match the key \"web\"")
                .doesNotContain("rotate");
        assertThat(labels()).containsExactly("web");
    }

    @Test
    void addsAKeyWithItsChainAsTheNextVersionOnlyOnce() {
        store(run("certificate ca -; certificate old ca; cat old.key old.pem"), "web");
        String pem = run("certificate new ca -set_serial 2; cat ca.pem new.key new.pem");

        done(keys.call(AdminOperation.KEY_IMPORT_CHECK, "", version(pem)));
        assertThat(labels()).containsExactly("web");
        assertThat(done(keys.call(AdminOperation.KEY_IMPORT, "", version(pem)))
                        .path("words")
                        .asText())
                .contains("Version 2 of the key \"web\"", "is now current", "Version 1 stays active");

        assertThat(serials("web")).containsExactly("2");
        assertHasOneName("web");
        assertThat(keys.show("web").path("publicKey").asText()).isEqualTo(run("openssl pkey -in new.key -pubout"));
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", version(pem))))
                .contains("already has this key");
        assertThat(labels()).containsExactly("CN=ca", "web", "web.v1");
    }

    @Test
    void stagesAVersionWithoutACertificateAndRefusesOtherFiles() {
        store(run("certificate old -; certificate new -; cat old.key old.pem"), "web");
        Map.of(
                        "cat new.pem", "exactly one private or secret key",
                        "cat new.key old.pem", "No certificate in the file belongs to the key",
                        "openssl genpkey -algorithm ed25519", "same type as the key \"web\"")
                .forEach((file, reason) -> assertThat(
                                refusal(keys.call(AdminOperation.KEY_IMPORT, "", version(run(file)))))
                        .contains(reason));
        String pem = run("cat new.key");
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", pem, "label", "x", "stage", true))))
                .contains("Only a new version");

        assertThat(done(keys.call(AdminOperation.KEY_IMPORT, "", version(pem)))
                        .path("words")
                        .asText())
                .contains("is staged", "It needs a certificate");
    }

    private static Map<String, Object> version(String pem) {
        return Map.of("pem", pem, "key", "name:web", "newVersion", true);
    }

    /** The private key, its public key and one certificate have the same label and ID. */
    private void assertHasOneName(String label) {
        JsonNode shown = keys.show(label);
        assertThat(shown.path("objects").findValuesAsText("label")).containsExactly(label, label, label);
        assertThat(shown.path("objects").findValuesAsText("id"))
                .containsOnly(shown.at("/key/id").asText());
    }

    private ParsedCertificate parse(String script) {
        return ParsedCertificate.parse(
                        Octets.wrap(PemText.read("CERTIFICATE", run(script)).orElseThrow()))
                .orElseThrow();
    }

    /** An application stores the certificate that the script prints. */
    private void plant(String script) {
        Template planted = parse(script).template("planted", Octets.ofHex("01"));
        keys.as("tenant", 1, session -> new HsmRequest.CreateObject(session, planted));
    }

    private String chain(String label) {
        JsonNode exported =
                done(keys.call(AdminOperation.KEY_EXPORT, label, Map.of("format", "pem", "certificatesOnly", "true")));
        return new String(Base64.getDecoder().decode(exported.path("file").asText()), StandardCharsets.US_ASCII);
    }

    private List<String> serials(String label) {
        return keys.show(label).path("certificates").findValuesAsText("serial");
    }

    private List<String> labels() {
        return keys.list(Map.of()).findValuesAsText("label");
    }

    private JsonNode store(String pem) {
        return done(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", pem)));
    }

    private void store(String pem, String label) {
        done(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", pem, "label", label)));
    }

    private String run(String script) {
        return Shell.run(Map.of(), "bash", "-ec", "cd '" + directory + "'\n" + FUNCTION + script);
    }
}
