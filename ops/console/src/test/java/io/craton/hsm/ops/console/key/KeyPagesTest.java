package io.craton.hsm.ops.console.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.token.DeviceApi;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.KeyFixture;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenCredential;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeyPagesTest {
    private final KeyFixture keys = new KeyFixture();
    private final SignedInRequest request = new SignedInRequest(new ConsoleSession(keys.caller, "form"), keys.caller);
    private final Routes routes = new Routes(keys.api);

    @BeforeEach
    void addPages() throws IOException {
        PageWriter writer = new PageWriter(keys.node(), "test", Assets.load());
        new KeyPages(keys.api, writer).addTo(routes);
        new KeyForms(keys.api, writer).addTo(routes);
        new DeletedKeyPages(keys.api, writer).addTo(routes);
        new TransferPages(keys.api, writer).addTo(routes);
        new InventoryPages(keys.api, writer).addTo(routes);
    }

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void listsTheKeysOfADeviceAndAdoptsOne() throws IOException {
        List<DeviceApi.AdoptRequest> adopted = new ArrayList<>();
        DeviceApi.ExistingKeys existing = new DeviceApi.ExistingKeys(List.of(
                new DeviceApi.ExistingKey("<root>", "0a", "EC P-256", List.of("sign"), ""),
                new DeviceApi.ExistingKey("old", "0b", "DES", List.of(), "its type is not supported")));
        RouteCaller device = new RouteCaller(
                List.of(Route.of(DeviceApi.KEYS, _ -> existing), Route.of(DeviceApi.ADOPT, call -> {
                    adopted.add(call.request());
                    return new DeviceApi.Adopted("7", "Adopted.");
                })),
                new MemoryTrail().operators());
        new AdoptionPages(device, new PageWriter(keys.node(), "test", Assets.load())).addTo(routes);

        assertThat(post("/slots/{slot}/open", "0", "", "pin=1234&adopt=true"))
                .isInstanceOfSatisfying(
                        FormResult.Done.class, done -> assertThat(done.next()).isEqualTo("/slots/0/device-keys"));
        assertThat(page("/slots/{slot}/device-keys", "", Map.of()))
                .contains("&lt;root&gt;", "Cannot be adopted: its type")
                .containsOnlyOnce("/slots/0/device-keys/adopt");

        String fields = "label=&id=0a&name=ca&usage=";

        assertThat(post("/slots/{slot}/device-keys/adopt", "0", "", fields)).isInstanceOf(FormResult.Done.class);
        assertThat(adopted).containsExactly(new DeviceApi.AdoptRequest(null, "0a", "ca", null));
    }

    @Test
    void asksForThePinAndThenGoesToTheKeyOfTheLink() {
        String key = keys.generate("ec", "tls");
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .contains("User PIN", "name=\"key\" value=\"" + key + "\"");

        assertThat(post("/slots/{slot}/open", "0", "", "pin=1234&key=" + key))
                .isInstanceOfSatisfying(
                        FormResult.Done.class, done -> assertThat(done.next()).isEqualTo("/slots/0/keys/" + key));
    }

    @Test
    void showsAndChangesTheKeysOfAnUnattendedTokenWithoutAPin() {
        KeyFixture.done(keys.asSecurityOfficer(
                AdminOperation.TOKEN_SET_UNATTENDED, Map.of("unattended", true, "userPin", "1234")));

        assertThat(page("/keys", "", Map.of()))
                .contains("href=\"/slots/0/keys\"")
                .doesNotContain("name=\"pin\"");
        assertThat(post("/slots/{slot}/generate", "0", "", "type=aes&label=cards"))
                .isInstanceOf(FormResult.Done.class);
        assertThat(page("/slots/{slot}/keys", "", Map.of())).contains("cards").doesNotContain("Close token");
    }

    @Test
    void keepsThePinOfAnAttendedTokenOnlyWhileItIsUsedAndCorrect() {
        assertThat(post("/slots/{slot}/open", "0", "", "pin=wrong")).isInstanceOf(FormResult.Rejected.class);
        assertThat(request.session().token(System.nanoTime())).isEmpty();

        open();
        var pin = (TokenCredential.UserPin)
                request.session().use("0").orElseThrow().credential();
        assertThat(request.callerIn("1").credential()).isEqualTo(TokenCredential.WithoutPin.ROLE);
        assertThat(request.session()
                        .token(System.nanoTime() + Duration.ofMinutes(11).toNanos()))
                .isEmpty();
        assertThat(pin.isWiped()).isTrue();
        assertThat(post("/slots/{slot}/generate", "0", "", "type=aes&label=late"))
                .isInstanceOf(FormResult.Rejected.class);

        open();
        KeyFixture.done(keys.asSecurityOfficer(
                AdminOperation.PIN_RESET, Map.of("soPin", KeyFixture.SO_PIN, "newPin", "another pin")));
        assertThat(page("/slots/{slot}/keys", "", Map.of())).contains("incorrect");
        assertThat(page("/slots/{slot}/keys", "", Map.of())).contains("name=\"pin\"");
        assertThat(keys.token().token(new SlotId(0)).userPinFailures()).isOne();
    }

    @Test
    void namesTheTokenBeforeItIsOpenAndOnTheTransferPage() {
        assertThat(page("/keys", "", Map.of()))
                .contains("key list --token demo")
                .doesNotContain("--slot");
        open();
        assertThat(page("/slots/{slot}/transfer", "", Map.of()))
                .contains("Token demo.", "transfer list --token demo", "transfer prepare --token demo")
                .doesNotContain("--slot");
    }

    @Test
    void theInventorySaysWhyAKeyHasNoName() {
        keys.withAllSlots().generate("ec", "tls");
        String secret = keys.generate("aes", "data");
        assertThat(page("/inventory", "", Map.of("sort", "age"))).contains(">data<", "EC P-256");
        assertThat(page("/inventory", "", Map.of("format", "json")))
                .contains("\"label\" : \"data\"")
                .doesNotContain("null");

        keys.logOut();
        assertThat(page("/inventory", "", Map.of()))
                .contains("Key with handle " + secret + " (log in to see its name)", "Incomplete");
    }

    @Test
    void checksALargeInventoryInPartsAndLinksToItsLastKey() throws IOException {
        IntStream.range(0, 21).forEach(i -> keys.withAllSlots().generate("aes", "key-" + i));
        keys.generate("ec", "last");
        Routes small = new Routes(keys.api);
        new InventoryPages(keys.api, new PageWriter(keys.node(), "test", Assets.load()), 1).addTo(small);
        Function<Map<String, String>, String> page =
                query -> Objects.requireNonNull(small.pages().get("/inventory"))
                        .render(request, new PageParameters(Map.of(), query, false))
                        .html();
        assertThat(page.apply(Map.of()))
                .contains("Incomplete", "Check all keys", "Next part")
                .doesNotContain("finding=");

        String findings = page.apply(Map.of("check", "start"));
        assertThat(findings).contains("keys so far");
        while (findings.contains("check=next")) {
            findings = page.apply(Map.of("check", "next"));
        }

        assertThat(findings).contains("Checked 22 keys:").doesNotContain("Incomplete");
        Matcher link = Pattern.compile("cursor=([\\w-]+)&amp;finding=([\\w-]+)").matcher(findings);
        assertThat(link.find()).isTrue();
        assertThat(page.apply(Map.of("cursor", link.group(1), "finding", link.group(2))))
                .contains(">last<", "Checked 22 keys:", "First part");
        assertThat(page.apply(Map.of("check", "next", "policy", "age"))).doesNotContain("check=next", "Checked 22");
    }

    @Test
    void listsAPairInOneRowWithTheChosenColumnsAndEscapesItsLabel() {
        keys.sign("web", keys.generate("ec", "<b>tls"), Mechanism.ECDSA, 3);
        open();

        assertThat(page("/keys", "", Map.of()))
                .containsOnlyOnce("&lt;b&gt;tls")
                .contains("EC P-256", "by web")
                .doesNotContain("<b>tls", "by anne");
        assertThat(page("/slots/{slot}/keys", "", Map.of("show-created", "true", "search", "t'")))
                .contains("No matching keys", "--search=");
        assertThat(page("/slots/{slot}/keys", "", Map.of("show-created", "true")))
                .contains("by anne")
                .doesNotContain("by web");
    }

    @Test
    void followsTheCursorOfAListThatIsNotSorted() {
        IntStream.rangeClosed(0, 20).forEach(i -> keys.generate("aes", "key-" + i));
        open();

        String first = page("/keys", "", Map.of("sort", "handle"));
        String cursor = first.replaceFirst("(?s).*cursor=([\\w-]+).*", "$1");

        assertThat(first).contains("oldest first", ">key-19<").doesNotContain(">key-20<", "aria-sort");
        assertThat(page("/keys", "", Map.of("cursor", cursor)))
                .contains(">key-20<")
                .doesNotContain(">key-19<", "cursor=");
    }

    @Test
    void describesAKeyInWordsAndSaysWhatItsDestructionLoses() {
        String key = keys.generate("ec", "tls");
        keys.sign("web", key, Mechanism.ECDSA, 3);
        open();

        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .contains(
                        "Sign and verify signatures",
                        "Generated in software",
                        "Has never been exportable",
                        "Uses per day",
                        "3 recorded uses, most recently by application");
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of("view", "certificates")))
                .contains("BEGIN PUBLIC KEY", "Create CSR");
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of("view", "attributes")))
                .contains("never extractable");
        assertThat(post("/slots/{slot}/keys/{key}/csr", "0", key, "subject=CN%3Dtls&names=a.example"))
                .isInstanceOfSatisfying(
                        FormResult.Shown.class,
                        shown -> assertThat(shown.page().html())
                                .contains("BEGIN CERTIFICATE REQUEST", "--san a.example"));
    }

    @Test
    void destroysTheListedObjectsOnlyInTheTokenOfTheForm() {
        String key = keys.generate("ec", "tls");
        String form = "with=" + KeyFormat.otherObjects(ApiJson.MAPPER.convertValue(keys.show(key), KeyDetails.class));
        open();

        assertThat(post("/slots/{slot}/keys/{key}/destroy", "1", key, form)).isInstanceOf(FormResult.Rejected.class);
        assertThat(keys.list(Map.of()).path("keys")).hasSize(1);
        assertThat(post("/slots/{slot}/keys/{key}/destroy", "0", key, form)).isInstanceOf(FormResult.Done.class);
        assertThat(keys.list(Map.of()).path("keys")).isEmpty();
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of())).contains("Key not found");
    }

    @Test
    void setsShowsAndRemovesAUsageLimit() {
        String key = keys.generate("ec", "tls");
        Map<String, String> view = Map.of("view", "limits");
        open();
        assertThat(page("/slots/{slot}/keys/{key}", key, view)).contains("No usage limits", "Set limit");

        assertThat(post("/slots/{slot}/keys/{key}/limits", "0", key, "operation=sign&total=2&perDay=5000000000"))
                .isInstanceOf(FormResult.Done.class);
        keys.sign("web", key, Mechanism.ECDSA, 3);
        assertThat(page("/slots/{slot}/keys/{key}", key, view)).contains("sign, in total", "Reached");

        assertThat(post("/slots/{slot}/keys/{key}/limits/remove", "0", key, "operation=sign&period=total"))
                .isInstanceOf(FormResult.Done.class);
        assertThat(page("/slots/{slot}/keys/{key}", key, view))
                .contains("sign, per day")
                .doesNotContain("Reached");
    }

    @Test
    void addressesAKeyByTokenAndNameButItsFormsByHandle() {
        String key = keys.generate("ec", "web shop");
        open();

        assertThat(page("/keys", "", Map.of())).contains("/slots/0/keys/name:web%20shop\"", "key list --token demo");
        for (String address : new String[] {"name:web shop", key}) {
            assertThat(page("/slots/{slot}/keys/{key}", address, Map.of()))
                    .contains(
                            "key show --token demo &#39;web shop&#39;",
                            "/keys/name:web%20shop?view=versions",
                            "/keys/" + key + "/destroy",
                            "Private key, public key",
                            "1 (current)")
                    .doesNotContain("--handle");
        }
        assertThat(page("/slots/{slot}/keys/{key}", "name:web", Map.of())).contains("Key not found");
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of("view", "attestation")))
                .contains("Create attestation");
    }

    @Test
    void listsTheKeysOfAnAmbiguousNameAndAddressesThemByHandle() {
        String first = keys.generate("aes", "twin");
        String second = keys.generate("aes", "other");
        Attributes label = Attributes.builder()
                .put(AttributeType.LABEL, Octets.wrap("twin".getBytes(StandardCharsets.UTF_8)))
                .build();
        assertThat(keys.ask(session -> new HsmRequest.SetAttributes(
                                session, new ObjectHandle(Long.parseLong(second)), Template.of(label)))
                        .isDone())
                .isTrue();
        open();

        assertThat(page("/slots/{slot}/keys/{key}", "name:twin", Map.of()))
                .contains("This name is ambiguous", "/keys/" + first + "\"", "/keys/" + second + "\"");
        assertThat(page("/slots/{slot}/keys/{key}", second, Map.of()))
                .contains("--token demo --handle " + second)
                .doesNotContain("name:twin");
    }

    @Test
    void rotatesAKeyAndShowsItsVersions() {
        String key = keys.generate("ec", "tls");
        open();

        FormResult rotated = post("/slots/{slot}/keys/{key}/rotate", "0", key, "overlap=1d");

        assertThat(rotated)
                .isInstanceOfSatisfying(
                        FormResult.Done.class,
                        done -> assertThat(done.next())
                                .isEqualTo("/slots/0/keys/"
                                        + keys.show("tls").at("/key/key").asText() + "?view=versions"));
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .contains("version 1 of tls, which is not the current one");
        assertThat(page("/slots/{slot}/keys/{key}", "name:tls", Map.of()))
                .contains("2 (current)", "2 versions", "Destroy version 2 of tls?")
                .doesNotContain("not the current one");
        assertThat(page("/slots/{slot}/keys/{key}", "name:tls", Map.of("view", "versions")))
                .contains("tls.v1", "Rotate now", "key rotate --token demo tls", "--label tls --as-new-version");
    }

    @Test
    void listsAKeyInOneRowWithTheUsesOfAllItsVersions() {
        String first = keys.withAllSlots().generate("ec", "tls");
        keys.sign("web", first, Mechanism.ECDSA, 3);
        open();
        assertThat(post("/slots/{slot}/keys/{key}/rotate", "0", first, "overlap=0"))
                .isInstanceOf(FormResult.Done.class);

        for (String sort : List.of("label", "handle")) {
            assertThat(page("/keys", "", Map.of("sort", sort)))
                    .containsOnlyOnce("<th scope=\"row\">")
                    .contains(">tls<", ">2 versions<", "by web");
        }
        assertThat(page("/keys", "", Map.of("unusedDays", "7"))).contains("No matching keys");
        assertThat(page("/keys", "", Map.of("state", "deactivated"))).contains(">tls.v1<", "version 1, one of");
        assertThat(page("/inventory", "", Map.of()))
                .containsOnlyOnce("Token demo")
                .contains(">tls<", ">2 versions<", "Version 1: EC P-256, deactivated");
    }

    @Test
    void suspendsAllVersionsOfTheSelectedKeys() {
        String first = keys.generate("ec", "tls");
        open();
        assertThat(post("/slots/{slot}/keys/{key}/rotate", "0", first, "overlap=1d"))
                .isInstanceOf(FormResult.Done.class);

        assertThat(post("/slots/{slot}/selected-keys/suspend", "0", "", "reason=audit&item[]=" + first + "+tls"))
                .isInstanceOf(FormResult.Shown.class);
        assertThat(keys.list(Map.of("state", "suspended")).path("keys")).hasSize(2);
    }

    @Test
    void showsAndStopsTheVersionsThatStillWork() {
        String first = keys.generate("ec", "tls");
        open();
        post("/slots/{slot}/keys/{key}/rotate", "0", first, "overlap=1d");
        post("/slots/{slot}/keys/{key}/compromise", "0", "name:tls", "reason=leak&allVersions=false");

        assertThat(List.of("/slots/{slot}/keys", "/slots/{slot}/keys/{key}", "/inventory"))
                .allSatisfy(path -> assertThat(page(path, "name:tls", Map.of()))
                        .contains(">Partly stopped<", "version 1 still works"));
        assertThat(page("/slots/{slot}/keys/{key}", "name:tls", Map.of())).contains("/suspend\"", "/compromise\"");

        post("/slots/{slot}/keys/{key}/compromise", "0", "name:tls", "reason=leak");

        assertThat(page("/slots/{slot}/keys/{key}", "name:tls", Map.of()))
                .doesNotContain("Partly stopped", "/suspend\"", "/compromise\"");
    }

    @Test
    void undoesARotationAndRenamesTheKey() {
        String key = keys.generate("ec", "tls");
        open();
        assertThat(post("/slots/{slot}/keys/{key}/rotate", "0", key, "overlap=1d"))
                .isInstanceOf(FormResult.Done.class);

        assertThat(post("/slots/{slot}/keys/{key}/undo-rotation", "0", "name:tls", "overlap=1d"))
                .isInstanceOfSatisfying(
                        FormResult.Done.class, done -> assertThat(done.next()).contains("/keys/" + key + "?"));
        assertThat(post("/slots/{slot}/keys/{key}/rename", "0", "name:tls", "label=web"))
                .isInstanceOf(FormResult.Done.class);

        assertThat(page("/slots/{slot}/keys/{key}", "name:web", Map.of())).contains("1 (current)");
        assertThat(page("/slots/{slot}/keys/{key}", "name:web", Map.of("view", "versions")))
                .contains("web.v2");
    }

    @Test
    void storesReadsAndDestroysTheVersionsOfASecret() {
        open();
        assertThat(page("/keys", "", Map.of())).contains("Store secret");
        assertThat(post("/slots/{slot}/import", "0", "", "secret=true&label=db&file=b25l"))
                .isInstanceOf(FormResult.Done.class);
        String first = keys.labelled("db");
        assertThat(page("/slots/{slot}/keys/{key}", first, Map.of("view", "versions")))
                .contains("Secret in token", "Store new version", "Read value", "secret put --token demo db FILE")
                .doesNotContain("Rotate now", "Import version", "Set schedule");

        assertThat(post("/slots/{slot}/import", "0", "", "secret=true&newVersion=true&file=dHdv&key=" + first))
                .isInstanceOf(FormResult.Done.class);

        assertThat(page("/slots/{slot}/keys/{key}", "name:db", Map.of())).contains("2 (current)");
        assertThat(page("/slots/{slot}/keys/{key}", first, Map.of("view", "attributes")))
                .doesNotContain("6f6e65");
        assertThat(post("/slots/{slot}/keys/{key}/export", "0", first, "format=raw"))
                .isInstanceOfSatisfying(
                        FormResult.Shown.class,
                        shown -> assertThat(shown.page().html())
                                .contains("\"b25l\"", "secret get --token demo --secret db.v1"));
        assertThat(post("/slots/{slot}/keys/{key}/destroy", "0", first, "")).isInstanceOf(FormResult.Done.class);
        assertThat(keys.list(Map.of()).findValuesAsText("label")).containsExactly("db");
    }

    @Test
    void tellsAKeyFromASecretWithTheSameName() {
        open();
        assertThat(post("/slots/{slot}/import", "0", "", "secret=true&label=team%2Fdb&file=b25l"))
                .isInstanceOf(FormResult.Done.class);
        String name = KeySelector.name("team/db").text();
        assertThat(page("/slots/{slot}/keys/{key}", name, Map.of()))
                .contains("key destroy --token demo --secret team/db");
        String key = keys.generate("aes", "team/db");

        assertThat(page("/slots/{slot}/keys/{key}", name, Map.of()))
                .contains("/keys/" + key + "\"")
                .doesNotContain("key destroy");
        assertThat(page(
                        "/slots/{slot}/keys/{key}",
                        KeySelector.secret("team/db").text(),
                        Map.of()))
                .contains("Secret in token");
    }

    @Test
    void doesNotShowAKeyAsActiveWhenItsLimitIsUsedUp() {
        String key = keys.generate("ec", "tls");
        open();
        assertThat(post("/slots/{slot}/keys/{key}/limits", "0", key, "operation=sign&total=2"))
                .isInstanceOf(FormResult.Done.class);
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of())).contains(">Enabled<", "sign: 0 of 2 in total");

        keys.sign("web", key, Mechanism.ECDSA, 2);

        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .contains("pill warn\">Decrypt-only<", "A usage limit is used up. Refused: sign.")
                .doesNotContain(">Enabled<");
    }

    @Test
    void offersEveryFamilyOfKeysAndGeneratesOneWithDates() {
        open();
        String list = page("/keys", "", Map.of());
        KeySpec.families().forEach(family -> assertThat(list).contains("<option value=\"" + family.name() + "\""));

        assertThat(post(
                        "/slots/{slot}/generate",
                        "0",
                        "",
                        "label=pq&type=ml-dsa&parameters=ML-DSA-87&validFrom=&validUntil=2999-12-31"))
                .isInstanceOf(FormResult.Done.class);
        assertThat(page("/slots/{slot}/keys/{key}", "name:pq", Map.of())).contains("ML-DSA-87", "Until 2999-12-31");
    }

    @Test
    void schedulesAndCancelsADeletion() {
        String key = keys.generate("aes", "old");
        open();

        assertThat(post("/slots/{slot}/keys/{key}/schedule-deletion", "0", key, "after=30d"))
                .isInstanceOf(FormResult.Done.class);
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of())).contains("will be destroyed on", "Cancel deletion");
        assertThat(post("/slots/{slot}/keys/{key}/cancel-deletion", "0", key, ""))
                .isInstanceOf(FormResult.Done.class);
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of())).doesNotContain("Cancel deletion");
    }

    @Test
    void listsADeletedKeyAndBringsItBack() {
        String key = keys.generate("ec", "<gone>");
        open();
        KeyFixture.done(keys.call(KeyApi.DESTROY.operation(), key, Map.of()));
        assertThat(page("/slots/{slot}/deleted-keys", "", Map.of()))
                .contains("&lt;gone&gt;", "/deleted-keys/" + key + "/undelete");

        assertThat(post("/slots/{slot}/deleted-keys/{key}/undelete", "0", key, "label="))
                .isInstanceOf(FormResult.Done.class);

        assertThat(keys.labelled("<gone>")).isEqualTo(key);
        assertThat(page("/slots/{slot}/deleted-keys", "", Map.of())).doesNotContain("gone");
    }

    @Test
    void warnsBeforeADecryptionKeyIsRotated() {
        Map<String, String> view = Map.of("view", "versions");
        String key = keys.generateUnbound("data");
        keys.as(
                "orders",
                1,
                session -> new HsmRequest.Encrypt(
                        session,
                        new OperationSpec(
                                Mechanism.AES_ECB,
                                MechanismParameters.None.NONE,
                                new ObjectHandle(Long.parseLong(key))),
                        Slice.of(new byte[16])));
        String warning = KeyFixture.done(keys.call(KeyApi.VERSIONS.operation(), key, Map.of()))
                .requiredAt("/rotationWarning/words")
                .asText();
        open();

        assertThat(page("/slots/{slot}/keys/{key}", "name:data", view))
                .contains("<p class=\"loss\">" + warning.substring(0, 12));
    }

    @Test
    void generatesAKeyWithTagsFiltersByThemAndEditsThem() {
        open();
        assertThat(post("/slots/{slot}/generate", "0", "", "type=aes&label=data&tags=env%3D%3Cb%3Eprod"))
                .isInstanceOf(FormResult.Done.class);
        assertThat(page("/keys", "", Map.of("tags", "env")))
                .contains("env=&lt;b&gt;prod", "--tags=env", "Tags (optional)");
        assertThat(page("/keys", "", Map.of("tags", "team"))).contains("No matching keys");
        assertThat(page("/slots/{slot}/keys/{key}", "name:data", Map.of()))
                .contains("Edit tags", "<dd>env=&lt;b&gt;prod");

        assertThat(post("/slots/{slot}/keys/{key}/tags", "0", "name:data", "replace=true&set="))
                .isInstanceOf(FormResult.Done.class);
        assertThat(keys.show("data").at("/key/tags")).isEmpty();
    }

    @Test
    void saysThatAKeyIsDerivedOrConvergent() {
        String derived = generateDerived("aes", KeyDerivation.CONTEXT);
        String convergent = generateDerived("chacha20", KeyDerivation.CONVERGENT);
        open();

        assertThat(page("/slots/{slot}/keys/{key}", derived, Map.of()))
                .contains("Derived: works only with a context")
                .doesNotContain("convergent");
        assertThat(page("/slots/{slot}/keys/{key}", convergent, Map.of()))
                .contains("ChaCha20 256", "Derived and convergent");
        assertThat(page("/slots/{slot}/keys/{key}", keys.generate("aes", "plain"), Map.of()))
                .doesNotContain("Derived");
    }

    @Test
    void changesTheSelectedKeysAndReportsEachResult() {
        String first = keys.generate("ec", "first");
        String last = keys.generate("ec", "last");
        keys.generate("ec", "other");
        String path = "/slots/{slot}/selected-keys/suspend";
        String form = "reason=audit&item[]=" + first + "+first&item[]=9998+<gone>&item[]=" + last + "+last";
        String tooMany =
                IntStream.rangeClosed(0, 100).mapToObj(i -> "&item[]=" + i).collect(Collectors.joining());
        open();

        assertThat(post(path, "0", "", "reason=audit")).isInstanceOf(FormResult.Rejected.class);
        assertThat(post(path, "0", "", "reason=audit" + tooMany)).isInstanceOf(FormResult.Rejected.class);
        assertThat(post(path, "0", "", form))
                .isInstanceOfSatisfying(
                        FormResult.Shown.class,
                        shown -> assertThat(shown.page().html())
                                .containsSubsequence(
                                        "2 of 3 done",
                                        ">first<",
                                        ">Done<",
                                        "&lt;gone&gt;",
                                        "pill bad",
                                        ">last<",
                                        ">Done<"));
        assertThat(keys.list(Map.of("state", "suspended")).findValuesAsText("label"))
                .containsExactly("first", "last");
    }

    @Test
    void leadsBackFromAKeyThroughItsToken() {
        String key = keys.generate("aes", "data");
        open();

        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .containsSubsequence("Breadcrumb", ">Home<", ">Keys<", "/slots/0/keys\">demo<", ">data<", "</nav>");
    }

    @Test
    void marksACertificateThatExpiresSoon() {
        String key = keys.generate("ec", "tls");
        open();

        KeyFixture.done(keys.call(KeyApi.SELF_SIGN.operation(), key, Map.of("subject", "CN=tls", "days", 10)));
        assertThat(page("/keys", "", Map.of())).containsPattern("Certificate expires in (9|10) days");
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of())).contains("Certificate expires in");

        KeyFixture.done(keys.call(KeyApi.SELF_SIGN.operation(), key, Map.of("subject", "CN=tls", "days", 10_000)));
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .contains("Valid until 20")
                .doesNotContain("Certificate expire");
    }

    @Test
    void offersAUriThatHasTheIdOnlyIfTheLabelIsAmbiguous() {
        String key = keys.generate("ec", "a b;\u00e4");
        open();
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .contains("data-copy=\"pkcs11:token=demo;object=a%20b%3B%C3%A4;type=private\"");

        keys.set(keys.generate("ec", "twin"), AttributeType.LABEL, "a b;\u00e4");
        assertThat(keys.show(key).path("uri").asText()).matches(".*%A4;id=(%[0-9A-F]{2})+;type=private");
    }

    private String generateDerived(String name, KeyDerivation derivation) {
        KeyType type = KeySpec.named(name).type();
        Template template = Template.of(
                KeyProperties.DEFAULT
                        .withDerivation(derivation)
                        .attributes(name, ObjectClass.SECRET_KEY, type)
                        .toBuilder()
                        .put(AttributeType.VALUE_LEN, 32L)
                        .build());
        Mechanism mechanism = type == KeyType.AES ? Mechanism.AES_KEY_GEN : Mechanism.CHACHA20_KEY_GEN;
        assertThat(keys.ask(session -> new HsmRequest.GenerateKey(session, mechanism, template))
                        .isDone())
                .isTrue();
        return "name:" + name;
    }

    private void open() {
        assertThat(post("/slots/{slot}/open", "0", "", "pin=1234")).isInstanceOf(FormResult.Done.class);
    }

    private String page(String path, String key, Map<String, String> query) {
        return Objects.requireNonNull(routes.pages().get(path))
                .render(request, new PageParameters(parameters("0", key), query, false))
                .html();
    }

    private FormResult post(String path, String slot, String key, String fields) {
        try (Form form = Form.read(fields.getBytes(StandardCharsets.UTF_8)).orElseThrow()) {
            return Objects.requireNonNull(routes.forms().get(path))
                    .handle(request.with(form), new PageParameters(parameters(slot, key), Map.of(), false));
        }
    }

    private static Map<String, String> parameters(String slot, String key) {
        return key.isEmpty() ? Map.of("slot", slot) : Map.of("slot", slot, "key", key);
    }

    @Test
    void warnsOfAnAwsPolicyThatIsNotEnforced() {
        String key = keys.generateWithUnenforcedAwsPolicy("orders");
        String plain = keys.generate("ec", "web");
        open();

        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of())).contains("AWS key policy", ">Not enforced<");
        assertThat(page("/slots/{slot}/keys/{key}", plain, Map.of())).doesNotContain("AWS key policy");
    }

    @Test
    void showsAndRemovesAConstraint() {
        String key = keys.generate("ec", "web");
        keys.as(
                "shop",
                1,
                session -> new KeyRequest.Change(
                        KeyScope.of(session),
                        new ObjectHandle(Long.parseLong(key)),
                        new KeyChange.Edit(List.of(new KeyEdit.Expires(0)), false)));
        open();
        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .contains(">Decrypt-only<", "From 1970-01-01T00:00:00Z", "--kind expiry");

        assertThat(post("/slots/{slot}/keys/{key}/remove-constraint", "0", key, "kind=expiry"))
                .isInstanceOf(FormResult.Done.class);

        assertThat(page("/slots/{slot}/keys/{key}", key, Map.of()))
                .contains(">Enabled<")
                .doesNotContain("Constraints");
    }
}
