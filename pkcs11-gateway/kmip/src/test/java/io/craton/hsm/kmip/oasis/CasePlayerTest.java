package io.craton.hsm.kmip.oasis;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kms.KmsFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CasePlayerTest {
    private static final KmipClient CLIENT = KmipClient.of(new KmsFixture());
    private static final String ID = "UniqueIdentifier:TextString=$UNIQUE_IDENTIFIER_0 ";
    private static final String TYPE = "ObjectType:Enumeration=SymmetricKey ";
    private static final String ZEROS = "00".repeat(16);
    private static final String KEY =
            "<SymmetricKey><KeyBlock> KeyFormatType:Enumeration=Raw <KeyValue> KeyMaterial:ByteString=" + ZEROS
                    + " </KeyValue> CryptographicAlgorithm:Enumeration=AES CryptographicLength:Integer=128 </KeyBlock></SymmetricKey>";

    private record Step(String operation, String request, String response) {}

    private static final Step REGISTER = new Step(
            "Register",
            TYPE + "<Attributes> CryptographicUsageMask:Integer=Encrypt ActivationDate:DateTime=$NOW-3600 </Attributes>"
                    + KEY,
            ID);
    private static final List<Step> USES = List.of(
            new Step("Locate", "", ID),
            new Step("Get", ID, TYPE + ID + KEY),
            new Step(
                    "GetAttributes",
                    ID + "AttributeReference:Enumeration=State AttributeReference:Enumeration=ActivationDate",
                    ID + "<Attributes> State:Enumeration=Active ActivationDate:DateTime=$NOW-3600 </Attributes>"),
            new Step(
                    "Encrypt",
                    ID
                            + "<CryptographicParameters> BlockCipherMode:Enumeration=ECB </CryptographicParameters> Data:ByteString="
                            + ZEROS,
                    ID + "Data:ByteString=66e94bd4ef8a2c3b884cfa59ca342b2e"));

    @TempDir
    Path directory;

    private Path write(int number, List<Step> steps, UnaryOperator<String> changeResponse) throws IOException {
        String text = steps.stream()
                .map(it -> message("Request", "", it.operation, it.request)
                        + changeResponse.apply(message(
                                "Response",
                                "TimeStamp:DateTime=$NOW",
                                it.operation + " ResultStatus:Enumeration=Success",
                                it.response)))
                .collect(Collectors.joining("", "<KMIP>", "</KMIP>"));
        return Files.writeString(
                directory.resolve("X-M-" + number + "-21.xml"),
                text.replaceAll("(\\w+):(\\w+)=(\\S+)", "<$1 type='$2' value='$3'/>"));
    }

    private static String message(String kind, String header, String operation, String payload) {
        return """
    <%1$sMessage><%1$sHeader><ProtocolVersion> ProtocolVersionMajor:Integer=2 ProtocolVersionMinor:Integer=1
    </ProtocolVersion> %2$s BatchCount:Integer=1 </%1$sHeader>
    <BatchItem> Operation:Enumeration=%3$s <%1$sPayload> %4$s </%1$sPayload></BatchItem></%1$sMessage>
    """.formatted(kind, header, operation, payload);
    }

    @Test
    void playsACaseAfterTheOneThatItContinuesAndWithoutTheObjectsOfOthers() throws IOException {
        Path other = write(8, List.of(REGISTER), it -> it);
        Path first = write(9, List.of(REGISTER), it -> it);
        Path second = write(10, USES, it -> it);

        assertThat(CasePlayer.play(List.of(second, other, first), CLIENT).passed())
                .containsExactly(other, first, second);
        assertThat(CasePlayer.play(List.of(second), CLIENT).excluded()).containsOnlyKeys(second);
    }

    @ParameterizedTest
    @CsvSource({
        "=66e9, =66e8",
        "Material:ByteString=00, Material:ByteString=01",
        "=Active, =PreActive",
        "NOW-3600, NOW",
        "=Success, =OperationFailed",
        "State:Enumeration=Active, ''",
        "<Attributes>, '<Attributes> Fresh:Boolean=true'",
        "Length:Integer, Length:LongInteger"
    })
    void noticesAWrongAnswer(String right, String wrong) throws IOException {
        Path changed = write(2, USES, it -> it.replace(right, wrong));

        assertThat(CasePlayer.play(List.of(write(1, List.of(REGISTER), it -> it), changed), CLIENT)
                        .failed())
                .containsOnlyKeys(changed);
    }

    @Test
    void comparesTheDigestOfAGeneratedKeyWithTheKey() throws IOException {
        String digest = "<Digest> HashingAlgorithm:Enumeration=SHA_256 DigestValue:ByteString=" + ZEROS + ZEROS
                + " KeyFormatType:Enumeration=Raw </Digest>";
        Path file = write(
                1,
                List.of(
                        create("AES", 256),
                        new Step(
                                "GetAttributes",
                                ID + "AttributeReference:Enumeration=Digest",
                                ID + "<Attributes>" + digest + "</Attributes>")),
                it -> it);
        KmipClient lying = new KmipClient(
                request -> {
                    String response =
                            HexFormat.of().formatHex(CLIENT.transport().apply(request));
                    return HexFormat.of().parseHex(response.replaceFirst("(4200350800000020).{32}", "$1" + ZEROS));
                },
                CLIENT.version());

        assertThat(CasePlayer.play(List.of(file), CLIENT).passed()).containsExactly(file);
        assertThat(CasePlayer.play(List.of(file), lying).failed().get(file))
                .contains("the digest of the fetched object");
    }

    @Test
    void excusesOnlyTheRefusalThatAnExclusionNames() throws IOException {
        Path named = write(1, List.of(create("DES3", 168), USES.getLast()), it -> it);
        Path other = write(3, List.of(create("DES3", 168), USES.get(2)), it -> it);

        CasePlayer.Results results = CasePlayer.play(List.of(named, other), CLIENT);

        assertThat(results.excluded()).containsOnlyKeys(named);
        assertThat(results.failed()).containsOnlyKeys(other);
    }

    private static Step create(String algorithm, int bits) {
        return new Step(
                "Create",
                TYPE + "<Attributes> CryptographicAlgorithm:Enumeration=" + algorithm + " CryptographicLength:Integer="
                        + bits + " </Attributes>",
                TYPE + ID);
    }
}
