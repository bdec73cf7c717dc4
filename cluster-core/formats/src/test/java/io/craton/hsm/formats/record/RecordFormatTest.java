package io.craton.hsm.formats.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the export formats. */
class RecordFormatTest {
    private static final Instant TIME = Instant.parse("2026-12-18T19:20:11.123Z");
    private static final ApplicationId APPLICATION = new ApplicationId(Octets.wrap(new byte[16]));

    private static AuditRecord record(Actor actor, AuditAction act, String result, String request) {
        byte[] line = ChainHead.before("n1")
                .add(new AuditEntry(TIME, actor, act, result, request))
                .line();
        return AuditRecord.parse(line).orElseThrow();
    }

    private static AuditRecord signature() {
        return record(
                new Actor.Application(APPLICATION, Caller.NODE),
                AuditAction.of(
                        "Sign",
                        AuditAction.detail("mechanism", "ECDSA"),
                        AuditAction.detail("slot", 3),
                        AuditAction.detail("key", new ObjectHandle(14))),
                AuditEntry.SUCCESS,
                "17");
    }

    private static JsonNode ocsf(AuditRecord record) throws Exception {
        return new ObjectMapper().readTree(RecordFormat.ocsf.text(record));
    }

    /** Unescapes the record as a CEF consumer would. */
    private static String rawEvent(AuditRecord record) {
        String event = RecordFormat.cef.text(record);
        return event.substring(event.indexOf(" rawEvent=") + " rawEvent=".length())
                .replaceAll("\\\\(.)", "$1");
    }

    @Test
    void jsonLinesAreTheRecordsThemselves() {
        AuditRecord record = signature();
        ChainHead head =
                ChainHead.before("n1").after(RecordFormat.jsonl.text(record).getBytes(StandardCharsets.UTF_8));
        assertThat(head.sequence()).isEqualTo(1);
    }

    @Test
    void cefUsesDictionaryKeysAndLabelsTheRest() {
        AuditRecord record = signature();
        assertThat(RecordFormat.cef.text(record))
                .startsWith(
                        "CEF:0|Craton|Craton HSM|1|Sign|Sign|1|rt=1797621611123 dvchost=n1 externalId=1 "
                                + "outcome=success suid=" + APPLICATION
                                + " cn1=3 cn1Label=slot cs1=ECDSA cs1Label=mechanism"
                                + " cs2=14 cs2Label=objects cs3=17 cs3Label=request cs4=false cs4Label=fips_approved rawEvent=");
        assertThat(rawEvent(record)).isEqualTo(record.line());
    }

    @Test
    void cefEscapesNames() {
        String name = "ldap:a|b=c\\d\ne|";
        AuditRecord record =
                record(new Actor.Person(name, "2001:db8::1"), AuditAction.of("a|b\\c"), "PIN_INCORRECT", "");
        assertThat(RecordFormat.cef.text(record))
                .startsWith("CEF:0|Craton|Craton HSM|1|a\\|b\\\\c|a\\|b\\\\c|5|rt=")
                .contains(" outcome=failure reason=PIN_INCORRECT suser=ldap:a|b\\=c\\\\d\\ne| c6a2=")
                .contains(" c6a2=2001:db8::1 c6a2Label=Source IPv6 Address ")
                .doesNotContain("\n");
        assertThat(rawEvent(record)).isEqualTo(record.line());
    }

    @Test
    void ocsfHasTheUseOfAKeyAsApiActivity() throws Exception {
        AuditRecord record = signature();
        JsonNode event = ocsf(record);
        assertThat(event.path("class_uid").asInt()).isEqualTo(6003);
        assertThat(event.path("category_uid").asInt()).isEqualTo(6);
        assertThat(event.path("type_uid").asInt()).isEqualTo(600_399);
        assertThat(event.path("activity_name").asText()).isEqualTo("Sign");
        assertThat(event.path("time").asLong()).isEqualTo(TIME.toEpochMilli());
        assertThat(event.at("/api/operation").asText()).isEqualTo("Sign");
        assertThat(event.at("/actor/process/uid").asText()).isEqualTo(APPLICATION.toString());
        assertThat(event.at("/resources/0/uid").asText()).isEqualTo("14");
        assertThat(event.at("/unmapped/mechanism").asText()).isEqualTo("ECDSA");
        assertThat(event.at("/metadata/version").asText()).isEqualTo("1.4.0");
        assertThat(event.path("raw_data").asText()).isEqualTo(record.line());
    }

    @Test
    void ocsfHasLoginsAsAuthentication() throws Exception {
        JsonNode login = ocsf(record(
                new Actor.Application(APPLICATION, Caller.NODE),
                AuditAction.of("Login", AuditAction.detail("role", Role.SECURITY_OFFICER)),
                "PIN_INCORRECT",
                "1"));
        assertThat(login.path("type_uid").asInt()).isEqualTo(300_201);
        assertThat(login.path("status_id").asInt()).isEqualTo(2);
        assertThat(login.path("status_code").asText()).isEqualTo("PIN_INCORRECT");
        assertThat(login.at("/user/name").asText()).isEqualTo("SECURITY_OFFICER");

        JsonNode signIn = ocsf(
                record(new Actor.Person("local:olga", "192.0.2.1"), AuditAction.of("SignIn"), AuditEntry.SUCCESS, ""));
        assertThat(signIn.at("/user/name").asText()).isEqualTo("local:olga");
        assertThat(signIn.at("/src_endpoint/ip").asText()).isEqualTo("192.0.2.1");
    }

    @Test
    void ocsfReportsWhatWasDoneToObjectsAndOverTheApi() throws Exception {
        assertThat(activity("GenerateKey")).isEqualTo(1);
        assertThat(activity("audit.list-files")).isEqualTo(2);
        assertThat(activity("node.drain")).isEqualTo(3);
        assertThat(activity("object.destroy")).isEqualTo(4);
        assertThat(activity("SetAttributeValue")).isEqualTo(3);
        assertThat(activity("DestroyObject")).isEqualTo(4);
        assertThat(activity("operator.unlock")).isEqualTo(99);
    }

    private static int activity(String operation) throws Exception {
        return ocsf(record(Actor.Itself.NODE, AuditAction.of(operation), AuditEntry.SUCCESS, ""))
                .path("activity_id")
                .asInt();
    }

    @Test
    void ignoresALineThatIsNotARecord() {
        for (String line :
                new String[] {"", "{", "{\"checkpoint\":\"x\"}", "{\"operation\":{\"a\":1},\"time\":\"x\"}"}) {
            assertThat(AuditRecord.parse(line.getBytes(StandardCharsets.UTF_8))).isEmpty();
        }
    }
}
