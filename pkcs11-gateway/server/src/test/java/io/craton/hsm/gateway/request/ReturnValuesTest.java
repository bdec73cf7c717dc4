package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.gateway.wire.Ckr;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the page that explains every return value against the code. */
class ReturnValuesTest {
    private static final Path PAGE = Repository.resolve("docs/reference/errors.md");
    private static final Path NATIVE = Repository.resolve("pkcs11-gateway/client/src/main/native");

    /** The classes in which the gateway returns codes directly, without a fault. */
    private static final List<Path> DIRECT = List.of(
            Path.of("src/main/java/io/craton/hsm/gateway/request/WireResult.java"),
            Path.of("src/main/java/io/craton/hsm/gateway/request/RequestDispatcher.java"),
            Path.of("src/main/java/io/craton/hsm/gateway/Connection.java"),
            Path.of("src/main/java/io/craton/hsm/gateway/GatewayService.java"),
            Path.of("src/main/java/io/craton/hsm/gateway/HandshakeHandler.java"),
            Path.of("src/main/java/io/craton/hsm/gateway/RefusedConnections.java"));

    private record Row(String code, String number, String from, String when, String advice) {}

    @Test
    void everyCodeOfTheStandardIsExplainedOnceWithItsNumber() throws IOException {
        List<Row> rows = rows();

        assertThat(rows).extracting(Row::code).doesNotHaveDuplicates();
        assertThat(rows.stream().collect(Collectors.toMap(row -> Long.decode(row.number()), Row::code)))
                .isEqualTo(Ckr.ALL);
        assertThat(rows).allSatisfy(row -> assertThat(row.when()).isNotBlank());
    }

    @Test
    void theGatewayReturnsExactlyTheDocumentedCodes() throws IOException {
        Set<String> produced = Arrays.stream(Fault.values())
                .map(fault -> Ckr.name(FaultCodes.codeOf(fault)))
                .collect(Collectors.toCollection(TreeSet::new));
        for (Path source : DIRECT) {
            words("\\bCkr\\.([A-Z_]+)\\b", Files.readString(source)).forEach(name -> produced.add("CKR_" + name));
        }

        assertThat(codesFrom("gateway")).containsExactlyInAnyOrderElementsOf(produced);
    }

    @Test
    void theLibraryNamesNoCodeThatThePageDoesNotGiveIt() throws IOException {
        Set<String> named = new TreeSet<>();
        try (Stream<Path> files = Files.walk(NATIVE)) {
            for (Path file : files.filter(
                            path -> path.toString().endsWith(".c") && !path.startsWith(NATIVE.resolve("cng")))
                    .toList()) {
                words("\\b(CKR_[A-Z_]+)\\b", Files.readString(file)).forEach(named::add);
            }
        }
        // codes that it knows only because a gateway sends them
        named.removeAll(codesFrom("gateway"));

        assertThat(codesFrom("library")).containsAll(named);
    }

    private static Set<String> codesFrom(String side) throws IOException {
        return rows().stream()
                .filter(row -> row.from().equals(side) || row.from().equals("both"))
                .map(Row::code)
                .collect(Collectors.toSet());
    }

    private static List<String> words(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<Row> rows() throws IOException {
        String page = Files.readString(PAGE);
        Stream<Row> neverReturned = Pattern.compile("(CKR_\\w+) \\((0x\\w+)\\)")
                .matcher(page.substring(page.indexOf("## Codes that are never returned")))
                .results()
                .map(match -> new Row(match.group(1), match.group(2), "never", "never", ""));
        Stream<Row> returned = page.lines()
                .filter(line -> line.startsWith("| CKR_"))
                .map(line -> line.substring(2, line.length() - 2).split(" \\| ", -1))
                .map(cells -> new Row(cells[0], cells[1], cells[2], cells[3], cells[4]));
        return Stream.concat(returned, neverReturned).toList();
    }
}
