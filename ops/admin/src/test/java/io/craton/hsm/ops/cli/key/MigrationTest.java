package io.craton.hsm.ops.cli.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Mechanism;
import io.craton.hsm.cryptoki.Pkcs11Module;
import io.craton.hsm.cryptoki.Pkcs11Session;
import io.craton.hsm.cryptoki.Pkcs11Template;
import io.craton.hsm.ops.api.key.Migrations;
import io.craton.hsm.ops.cli.migration.Batches;
import io.craton.hsm.ops.cli.migration.Candidate;
import io.craton.hsm.ops.cli.migration.ModuleSource;
import io.craton.hsm.ops.cli.migration.SoftHsmSource;
import io.craton.hsm.ops.cli.migration.Source;
import io.craton.hsm.ops.cli.migration.SourceException;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.route.KeyFixture;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates a real SoftHSM2 token into a node on the in-memory journal. */
class MigrationTest {
    private static final long DES3 = 0x15;
    private static final long EDWARDS = 0x40;
    private static final long EC_PARAMS = 0x180;
    private static final long EC_POINT = 0x181;
    private static final long START_DATE = 0x110;
    private static final long END_DATE = 0x111;
    private static final long UNWRAP_TEMPLATE = 0x40000212;
    private static final String SECRET = "CLASS=SECRET_KEY KEY_TYPE=AES VALUE=AAAAAAAAAAAAAAAAAAAAAA==";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static SoftHsm old;

    private final KeyFixture keys = new KeyFixture();

    @BeforeAll
    static void fillToken() throws Exception {
        old = SoftHsm.create(directory);
        old.run("""
                p11 --keypairgen --key-type rsa:2048 --label rsa --id 01 --extractable
                p11 --keypairgen --key-type EC:prime256v1 --label ec --id 02 --allowed-mechanisms ECDSA,DES3-CBC
                p11 --keypairgen --key-type EC:edwards25519 --label ed --id 03
                p11 --keypairgen --key-type rsa:1024 --label small --id 05
                p11 --keygen --key-type AES:32 --label aes --id 06 --sensitive --extractable
                p11 --keygen --key-type GENERIC:20 --label hmac --id 07 --extractable
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-384 -nodes -keyout key.pem -subj /CN=web -outform DER -out web.der
                p11 --write-object key.pem --type privkey --label web --id 09 --extractable
                p11 --write-object web.der --type cert --label web --id 09
                echo hello >data
                p11 --write-object data --type data --label note --private
                p11 --write-object data --type data --label note --private
                printf 12345678abcdefgh123 >$(echo tokens/*)/damaged.object
                """);
        old.useInThisProcess();
        try (Pkcs11Module module = Pkcs11Module.load(SoftHsm.MODULE);
                Pkcs11Session session = module.open(module.token(SoftHsm.LABEL), true);
                Arena arena = Arena.ofConfined()) {
            session.login(SoftHsm.PIN.getBytes(US_ASCII));
            createWhatTheToolCannot(session);
            MemorySegment sensitive = arena.allocateFrom(
                    ValueLayout.JAVA_LONG,
                    Cryptoki.CKA_SENSITIVE,
                    arena.allocateFrom(ValueLayout.JAVA_BYTE, (byte) 1).address(),
                    1);
            for (String label : List.of("dated", "dated-public")) {
                session.generateKey(
                        Pkcs11Mechanism.of(Cryptoki.CKM_AES_KEY_GEN),
                        new Pkcs11Template()
                                .flag(Cryptoki.CKA_TOKEN, true)
                                .flag(Cryptoki.CKA_EXTRACTABLE, true)
                                .flag(Cryptoki.CKA_ENCRYPT, false)
                                .number(Cryptoki.CKA_VALUE_LEN, 16)
                                .text(Cryptoki.CKA_LABEL, label)
                                .flag(Cryptoki.CKA_PRIVATE, label.equals("dated"))
                                .text(START_DATE, "20000101")
                                .text(END_DATE, "20010101")
                                .bytes(UNWRAP_TEMPLATE, sensitive.toArray(ValueLayout.JAVA_BYTE)));
            }
        }
    }

    /** A key for Triple DES, and Alice's pair from RFC 7748, section 6.1. */
    private static void createWhatTheToolCannot(Pkcs11Session session) throws Pkcs11Exception {
        HexFormat hex = HexFormat.of();
        byte[] curve = hex.parseHex("06032b656e");
        session.create(key(Cryptoki.CKO_SECRET_KEY, DES3, "des").bytes(Cryptoki.CKA_VALUE, new byte[24]));
        session.create(key(Cryptoki.CKO_PRIVATE_KEY, EDWARDS, "x")
                .bytes(EC_PARAMS, curve)
                .bytes(
                        Cryptoki.CKA_VALUE,
                        hex.parseHex("77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a")));
        session.create(key(Cryptoki.CKO_PUBLIC_KEY, EDWARDS, "x")
                .bytes(EC_PARAMS, curve)
                .bytes(EC_POINT, hex.parseHex("04208520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a")));
    }

    private static Pkcs11Template key(long objectClass, long keyType, String name) {
        return new Pkcs11Template()
                .flag(Cryptoki.CKA_TOKEN, true)
                .number(Cryptoki.CKA_CLASS, objectClass)
                .number(Cryptoki.CKA_KEY_TYPE, keyType)
                .text(Cryptoki.CKA_LABEL, name)
                .text(Cryptoki.CKA_ID, name);
    }

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void migratesTheFilesOfSoftHsmWithProtectedKeysAndChangesNone() throws Exception {
        String before = old.run("sha256sum tokens/*/*");
        List<Candidate> objects = read(SoftHsmSource.open(old.tokens(), null));

        MigrationReport.Document preview = migrate(objects, true);
        assertThat(keys.list(Map.of()).path("keys")).isEmpty();
        MigrationReport.Document report = migrate(objects, false);

        assertThat(old.run("sha256sum tokens/*/*")).isEqualTo(before);
        assertThat(preview.count("importable")).isEqualTo(report.count("imported"));
        assertThat(rows(report))
                .containsExactlyInAnyOrder(
                        "failed    its file is damaged, or SoftHSM2 is writing it",
                        "failed secret-key des  its key type is not supported",
                        "failed private-key small  it is invalid, or its size is not supported",
                        "imported public-key small",
                        "imported private-key rsa public-key",
                        "imported public-key rsa",
                        "imported private-key ec public-key the allowed mechanism CKM_DES3_CBC is not supported",
                        "imported public-key ec",
                        "imported private-key ed public-key",
                        "imported public-key ed",
                        "imported private-key x public-key its key type becomes CKK_EC_MONTGOMERY",
                        "imported public-key x  its key type becomes CKK_EC_MONTGOMERY",
                        "imported secret-key aes check-value",
                        "imported secret-key hmac check-value",
                        "imported secret-key dated check-value can only verify, decrypt and unwrap, because its end date is 20010101",
                        "imported secret-key dated-public check-value can only verify, decrypt and unwrap, because its end date is 20010101",
                        "imported private-key web certificate",
                        "imported certificate web",
                        "imported data note",
                        "imported data note");
        assertThat(attributes("ec"))
                .containsEntry("ID", "02")
                .containsEntry("SENSITIVE", "true")
                .containsEntry("EXTRACTABLE", "false")
                .containsEntry("LOCAL", "false")
                .containsEntry("NEVER_EXTRACTABLE", "false")
                .containsEntry("ALWAYS_SENSITIVE", "false")
                .containsEntry("ALLOWED_MECHANISMS", "ecdsa");
        assertRestrictionsWereKept("dated");
        assertThat(report.isComplete()).isFalse();
        assertThat(MigrationReport.text(report, false))
                .contains("damaged.object", "Cannot be migrated:  3")
                .doesNotContain("hmac");
    }

    @Test
    void migratesWhatAModuleLetsOutAndReportsTheRest() throws Exception {
        MigrationReport.Document report =
                migrate(read(ModuleSource.open(SoftHsm.MODULE, SoftHsm.LABEL, old.environment())), false);

        assertThat(rows(report))
                .contains(
                        "imported private-key rsa public-key",
                        "imported private-key web certificate",
                        "imported secret-key aes check-value",
                        "imported secret-key hmac check-value",
                        "imported data note",
                        "failed private-key ec  it is not extractable");
        assertThat(attributes("rsa")).containsEntry("SENSITIVE", "true").containsEntry("EXTRACTABLE", "true");
        // SoftHSM 2.6 cannot read the dates of its own private objects.
        assertRestrictionsWereKept("dated-public");
        // Both sources yield the same keys.
        assertThat(rows(migrate(read(SoftHsmSource.open(old.tokens(), null)), true)))
                .contains(
                        "present private-key rsa public-key",
                        "present secret-key aes check-value",
                        "present data note  a dry run does not compare the values");
    }

    private void assertRestrictionsWereKept(String label) {
        assertThat(attributes(label))
                .containsEntry("START_DATE", "3230303030313031")
                .containsEntry("ENCRYPT", "false")
                .hasEntrySatisfying(
                        "UNWRAP_TEMPLATE", template -> assertThat(template).isEqualTo("sensitive=true"));
    }

    @Test
    void continuesAnInterruptedMigrationWithoutDuplicates() throws Exception {
        List<Candidate> objects = read(SoftHsmSource.open(old.tokens(), SoftHsm.LABEL));
        int firstOfTwoEqual = objects.stream().map(Candidate::label).toList().indexOf("note");

        int imported = migrate(objects.subList(0, firstOfTwoEqual + 1), false).count("imported");

        assertThat(migrate(objects, false).counts())
                .isEqualTo(Map.of("imported", 17 - imported, "present", imported, "failed", 3));
        assertThat(migrate(objects, false).count("present")).isEqualTo(17);
    }

    @Test
    void doesNotImportAKeyAgainThatWasRenamed() {
        String first = SECRET + " ID=AQ== LABEL=YQ==";
        announce(first, 1);
        done(send(first, false));

        assertThat(done(send(SECRET + " ID=AQ== LABEL=Yg==", true))
                        .at("/objects/0")
                        .toString())
                .contains("present", "its label is now");
        assertThat(done(send(SECRET + " ID=Ag== LABEL=Yg==", true)).findValuesAsText("result"))
                .containsExactly("importable");
    }

    @Test
    void refusesAWrongPinAndAnUnknownToken() throws SourceException {
        try (Source source = SoftHsmSource.open(old.tokens(), null)) {
            assertThatThrownBy(() -> source.login(new byte[] {'x'}))
                    .hasMessageContaining("PIN of the source token is incorrect");
        }
        assertThatThrownBy(() -> SoftHsmSource.open(old.tokens(), "other")).hasMessageEndingWith("tokens: old");
    }

    @Test
    void importsOnlyTheAnnouncedBatchesAndEachOnce() {
        String two = SECRET + ";" + SECRET;
        assertThat(refusal(send(SECRET, false))).contains("not announced");

        announce(two, 1);
        assertThat(refusal(send(two, false))).contains("not announced");
        announce(SECRET, 2);
        assertThat(refusal(send(SECRET + " SIGN=true", false))).contains("not announced");
        assertThat(done(send(SECRET, false)).findValuesAsText("result")).containsExactly("imported");
        assertThat(refusal(send(SECRET, false))).contains("not announced");
    }

    @Test
    void refusesObjectsThatClaimMoreThanAnImportGives() {
        String batch = String.join(
                ";", SECRET + " LOCAL=true", SECRET + " NEVER_EXTRACTABLE=true", SECRET + " TRUSTED=true", "X=1", "");

        assertThat(done(send(batch, true)).findValuesAsText("result"))
                .hasSize(5)
                .containsOnly("refused");
        assertThat(done(send(String.join(";", Collections.nCopies(64, SECRET)), true))
                        .path("objects"))
                .hasSize(64);
        assertThat(refusal(send(String.join(";", Collections.nCopies(65, SECRET)), true)))
                .contains("at most 64");
    }

    private static List<Candidate> read(Source opened) throws SourceException {
        try (Source source = opened) {
            source.login(SoftHsm.PIN.getBytes(US_ASCII));
            return source.objects().stream()
                    .map(Candidate::of)
                    .sorted(Candidate.ORDER)
                    .toList();
        }
    }

    private MigrationReport.Document migrate(List<Candidate> objects, boolean isDryRun) {
        List<Candidate> readable =
                objects.stream().filter(Candidate::isReadable).toList();
        String text = new String(Batches.text(readable), US_ASCII);
        if (!isDryRun) {
            announce(text, readable.size());
        }
        MigrationReport report = new MigrationReport("test", isDryRun, objects);
        report.add(
                readable,
                List.of(new ObjectMapper()
                        .convertValue(done(send(text, isDryRun)).path("objects"), Migrations.MigratedObject[].class)));
        return report.document();
    }

    private void announce(String batch, int objects) {
        String digest = Base64.getEncoder().encodeToString(Sha256.newDigest().digest(batch.getBytes(US_ASCII)));
        done(keys.call(
                AdminOperation.MIGRATION_START,
                "",
                Map.of("source", "test", "objects", "" + objects, "batches", digest)));
    }

    private Reply send(String batch, boolean isDryRun) {
        return keys.call(AdminOperation.MIGRATION_BATCH, "", Map.of("objects", batch, "dryRun", "" + isDryRun));
    }

    private static List<String> rows(MigrationReport.Document report) {
        return report.objects().stream()
                .map(row -> String.join(" ", row.result(), row.objectClass(), row.label(), row.matches(), row.note())
                        .strip())
                .toList();
    }

    private Map<String, String> attributes(String label) {
        String key = keys.list(Map.of())
                .path("keys")
                .valueStream()
                .filter(it -> it.path("label").asText().equals(label))
                .findFirst()
                .orElseThrow()
                .path("key")
                .asText();
        Map<String, String> attributes = new HashMap<>();
        keys.show(key)
                .at("/objects/0/attributes")
                .forEach(it -> attributes.put(
                        it.path("type")
                                .asText()
                                .replace("CKA_", "")
                                .replace('-', '_')
                                .toUpperCase(Locale.ROOT),
                        it.path("value").asText()));
        return attributes;
    }
}
