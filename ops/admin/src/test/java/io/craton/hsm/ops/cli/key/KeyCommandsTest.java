package io.craton.hsm.ops.cli.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.CreationBasis;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.cli.TrainingCertificates;
import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.http.ApiListener;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.route.KeyFixture;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the key commands in this process, over HTTPS against the real routes of an in-memory node. */
@Tag("full")
@SuppressWarnings("NullAway.Init")
class KeyCommandsTest {
    private final KeyFixture keys = new KeyFixture();

    @TempDir
    private Path directory;

    private ApiListener listener;
    private List<String> options;

    @BeforeEach
    void start() throws Exception {
        ClientKey key = TrainingCertificates.write(directory);
        Path authority = directory.resolve(TrainingCertificates.AUTHORITY);
        listener = ApiListener.start(
                "test",
                new ListenerSettings(
                        "127.0.0.1",
                        0,
                        TestAuthority.foreign(new TlsFiles(authority, key.certificate(), key.privateKey()))),
                (_, _) -> new Decision.Known(keys.caller.operator()),
                new MemoryTrail().operators(),
                keys.routes());
        options = List.of(
                "--config=" + Files.writeString(directory.resolve("admin.conf"), ""),
                "--endpoint=https://127.0.0.1:" + listener.port(),
                "--ca=" + authority,
                "--certificate=" + key.certificate(),
                "--private-key=" + key.privateKey(),
                "--token=demo",
                "--pin-file=" + Files.writeString(directory.resolve("pin"), "1234"));
    }

    @AfterEach
    void stop() {
        listener.close();
        keys.close();
    }

    @Test
    void generatesPostQuantumKeysWithDatesAndListsTheTypes() throws Exception {
        assertThat(key("generate --type ml-dsa-87 --label a/b --valid-until 2099-12-31"))
                .contains("a/b", "demo");
        key("generate --type ml-kem --label kem");
        key("generate --type ed25519 --label ed");

        assertThat(key("show a/b")).contains("ML-DSA-87", "any time to 2099-12-31");
        JsonNode shown = new ObjectMapper().readTree(key("show kem -o json"));
        assertThat(shown.at("/key/id").asText()).isNotEmpty();
        assertThat(key("list")).contains("ML-KEM-768", "libp11");
        assertThat(key("list --objects --search kem")).contains("public-key").doesNotContain("libp11");
        List<String> types =
                KeySpec.families().stream().map(KeySpec.Family::name).toList();
        assertThat(key("generate --help")).contains(types);
        assertThat(key(ExitCode.USAGE, "generate --type des --label old")).contains(types);
    }

    @Test
    void showsThatALimitIsUsedUpAndNamesTheKeyInMessages() {
        key("generate --type ec --label once");
        assertThat(key("limit set once --operation sign --total 1"))
                .contains("key \"once\" in token \"demo\"", "sign=1");
        key("csr once --subject CN=a");

        assertThat(key("limit show once")).contains("reached");
        assertThat(key("show once")).contains("exhausted", "key limit show");
        assertThat(key("state once")).contains("exhausted");
        key("limit remove once --operation sign --yes");
        assertThat(key("suspend once --reason test")).contains("key \"once\" in token \"demo\" is suspended");
    }

    @Test
    void rotatesSchedulesADeletionAndDestroysAllVersions() {
        key("generate --type aes --label orders");
        assertThat(key(ExitCode.USAGE, "rotate orders")).contains("key \"orders\" in token \"demo\"", "--yes");
        key("rotate orders --yes");
        key("rotation set orders --every 90d --yes");
        assertThat(key("versions orders")).contains("orders.v1", "Rotated every 90d");
        key("rotation remove orders");
        assertThat(key(ExitCode.FAILED, "destroy orders --yes")).contains("--all-versions", "key rotate --undo");

        key(ExitCode.USAGE, "deletion schedule orders --after 30d");
        key("deletion schedule orders --after 30d --yes");
        assertThat(key("list")).contains("deletion scheduled");
        key("deletion cancel orders");
        assertThat(key("show orders")).contains("not scheduled");
        key("destroy orders --all-versions --yes");
        assertThat(key("list")).doesNotContain("orders");
    }

    @Test
    void warnsOnceBeforeRotatingAKeyThatApplicationsDecryptWith() {
        ObjectHandle data = new ObjectHandle(Long.parseLong(keys.generateUnbound("data")));
        OperationSpec use = new OperationSpec(Mechanism.AES_ECB, MechanismParameters.None.NONE, data);
        keys.as("orders", 1, session -> new HsmRequest.Encrypt(session, use, Slice.of(new byte[16])));

        assertThat(key("rotate data --yes")).containsOnlyOnce("Warning:").contains("is now current");
    }

    @Test
    void saysWhatStillStopsAKeyAfterItIsActivatedOrEnabled() {
        ObjectHandle handle = new ObjectHandle(Long.parseLong(keys.generate("aes", "k")));
        key("suspend k --reason test");
        assertThat(key("activate k --reason test"))
                .contains("is active on all nodes.")
                .doesNotContain("But");
        key("disable k --reason test");
        assertThat(key("enable k --reason test"))
                .contains("is active on all nodes.")
                .doesNotContain("But");
        KeyChange expiry = new KeyChange.Edit(List.of(new KeyEdit.Expires(2_000)), false);
        keys.as("shop", 1, session -> new KeyRequest.Change(KeyScope.of(session), handle, expiry));

        key("suspend k --reason test");
        assertThat(key("activate k --reason test"))
                .contains("was activated on all nodes. But it is still decrypt-only (expired).");
        key("disable k --reason test");
        assertThat(key("enable k --reason test"))
                .contains("was enabled on all nodes. But it is still decrypt-only (expired).");
        assertThat(key("show k")).contains("expiry: ").containsPattern("Validity +see the constraints");
    }

    @Test
    void showsThatAnAwsPolicyIsNotEnforced() {
        keys.generateWithUnenforcedAwsPolicy("orders");

        assertThat(key("show orders")).containsPattern("AWS key policy +stored, but not enforced");
    }

    @Test
    void showsTheIdAndTheAliasOfARenamedAwsKey() {
        Attributes aws = KeySpec.named("aes")
                .template(
                        "pay",
                        KeyProperties.DEFAULT.withPart(ObjectClass.SECRET_KEY, StableIdentity.permanentlyNamed("pay")),
                        ObjectClass.SECRET_KEY);
        keys.as("shop", 1, session -> new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(aws)));
        Attributes alias = Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .putText(AttributeType.LABEL, "cards")
                .build();
        keys.as(
                "shop",
                1,
                session -> new HsmRequest.CreateObject(session, Template.of(alias))
                        .asKey(KeyCreation.DEFAULT.basedOn(
                                new CreationBasis.AliasOf(KeyTarget.of(KeySelector.name("pay"))))));
        KeyFixture.done(keys.call(AdminOperation.KEY_RENAME, "pay", Map.of("label", "billing")));

        assertThat(key("list")).contains("cards").doesNotContain("disabled");
        assertThat(key("show cards")).containsPattern("Alias of +billing").doesNotContain("no value");
        assertThat(key("show billing")).containsPattern("AWS key ID +pay");
        assertThat(key(ExitCode.FAILED, "generate --type aes --label pay"))
                .contains("key \"billing\" in token \"demo\" keeps the name \"pay\" as its AWS key ID");
    }

    @Test
    void setsShowsFiltersAndRemovesTags() {
        key("generate --type aes --label plain");
        assertThat(key("list")).doesNotContain("TAGS");
        key("generate --type ec --label web --tags team=shop,env=test");
        assertThat(key("tags web --set env=prod --remove team")).contains("\"web\" in token \"demo\"", "env=prod");

        assertThat(key("show web")).containsPattern("Tags +env=prod\\s");
        assertThat(key("list --tags env")).contains("TAGS", "env=prod").doesNotContain("plain");
        assertThat(key(ExitCode.USAGE, "tags web")).contains("--set");
        key("tags web --replace");
        assertThat(key("show web")).containsPattern("Tags +none");
    }

    @Test
    void importsExportsAndDestroysOnePart() {
        Path chain = directory.resolve("chain.pem");
        key("import --label web " + directory.resolve("holder.key"));
        assertThat(key("self-sign web --subject CN=web --san a.example --san b.example"))
                .contains("BEGIN CERTIFICATE");
        key("export web --certificates-only --out " + chain);
        assertThat(chain).content().isEqualTo(key("show web --certificates"));
        assertThat(key("show web --attributes")).contains("certificate", "always-sensitive");

        assertThat(key(ExitCode.FAILED, "destroy web --only data --yes")).contains("public-key", "certificate");
        key("destroy web --only certificate --yes");

        assertThat(key(ExitCode.FAILED, "show web --certificates"))
                .contains("\"web\" in token \"demo\" has no certificate");
        assertThat(key("public-key web")).contains("BEGIN PUBLIC KEY");
        key(ExitCode.USAGE, "import --from softhsm tokens --label web");
        key(ExitCode.USAGE, "import key.pem --source-token old");
    }

    @Test
    void importsTheNextVersionOfAKeyAfterAConfirmation() {
        String file = " " + directory.resolve("holder.key");
        key("generate --type ec --label web");

        assertThat(key(ExitCode.USAGE, "import --label web --as-new-version" + file))
                .contains("--yes");
        assertThat(key("import --label web --as-new-version --dry-run" + file)).contains("would add a version");
        assertThat(key("import --label web --as-new-version --overlap 0 --yes" + file))
                .contains("Version 2 of the key \"web\"", "Version 1 is deactivated");

        key(ExitCode.USAGE, "import --as-new-version" + file);
        key(ExitCode.USAGE, "import --label web --stage" + file);
    }

    @Test
    void storesReadsListsAndDestroysASecret() throws Exception {
        Path value = directory.resolve("value");
        Path read = directory.resolve("read");
        run(ExitCode.OK, "secret put db " + Files.writeString(value, "one\n"));

        assertThat(run(ExitCode.OK, "secret put db " + Files.writeString(value, "two")))
                .contains("version 2 of the secret \"db\"");

        assertThat(run(ExitCode.OK, "secret get db.v1 --out " + read)).doesNotContain("one\n");
        assertThat(read).hasContent("one\n");
        assertThat(run(ExitCode.OK, "secret get db -o json")).contains("dHdv");
        assertThat(key("list --kind data") + key("versions --secret db") + key("show --secret db"))
                .contains("db.v1", "current");
        assertThat(key(ExitCode.FAILED, "destroy db --all-versions --yes")).contains("add --secret");
        keys.generate("aes", "db");
        assertThat(key(ExitCode.USAGE, "destroy db --all-versions --yes")).contains("--secret", "--handle");
        assertThat(key("destroy --secret db --all-versions --yes")).contains("the secret \"db\"");
        run(ExitCode.FAILED, "secret get db");
        assertThat(key("show db")).contains("AES");
    }

    @Test
    void printsSeveralPagesAsOneDocument() throws Exception {
        Attributes key = KeySpec.named("aes").template("same", KeyProperties.DEFAULT, ObjectClass.SECRET_KEY);
        keys.withAllSlots()
                .as(
                        "loader",
                        1_001,
                        session -> new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(key)));
        ObjectMapper json = new ObjectMapper();

        assertThat(key("list")).contains("add --all");
        for (String list : List.of("list --all", "list --all --sort handle", "list --all --label same", "inventory")) {
            assertThat(Set.copyOf(json.readTree(key(list + " -o json")).findValuesAsText("key")))
                    .as(list)
                    .hasSize(1_001);
        }
        JsonNode bom = json.readTree(key("inventory --cbom"));
        assertThat(bom.path("components")).hasSize(1_002);
        assertThat(bom.path("dependencies")).hasSize(1_001);
        assertThat(bom.at("/compositions/0/aggregate").asText()).isEqualTo("complete");
    }

    @Test
    void stopsAllVersionsUnlessOneIsNamed() {
        key("generate --type ec --label k");
        key("rotate k --yes");

        assertThat(key("suspend k --reason test")).contains("is suspended on all nodes, in all versions.");
        assertThat(key("activate k.v1 --reason test")).contains("in version 1.");
        assertThat(key("list")).contains("partly stopped (suspended, version 1 still works)");
        assertThat(key("deactivate k --this-version --reason test --yes")).contains("other active versions: 1.");
        key(ExitCode.USAGE, "suspend k --this-version --all-versions --reason test");
        assertThat(key(ExitCode.USAGE, "compromise k --reason test"))
                .contains("ALL its other versions", "--this-version");
        assertThat(key("compromise k --reason test --yes")).contains("in all versions");
    }

    @Test
    void replacesTheCertificateOfACaOnlyByForce() {
        key("generate --type ec --label root");
        key("self-sign root --subject CN=root --authority");

        assertThat(key(ExitCode.FAILED, "self-sign root --subject CN=root")).contains("no renewal", "Use --force.");
        key("self-sign root --subject CN=root --authority");
        key("self-sign root --subject CN=root --force");
    }

    private String key(String command) {
        return key(ExitCode.OK, command);
    }

    private String key(int exitCode, String command) {
        return run(exitCode, "key " + command);
    }

    /** Returns both output streams. */
    private String run(int exitCode, String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(options);
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int ended = AdminCli.commandLine(words).setOut(out).setErr(out).execute(words.toArray(String[]::new));
        assertThat(ended).as("%s: %s", command, text).isEqualTo(exitCode);
        return text.toString();
    }
}
