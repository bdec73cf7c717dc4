import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Generates the C and Java wire codecs, the PKCS#11 header and the PKCS#11 constants from the files in {@code
 * src/main/schema}. Run it with the JDK's source launcher: {@code java WireGenerator.java SCHEMA_DIR java|c OUTPUT_DIR}.
 * Unchanged files are not rewritten, which avoids recompilation.
 */
final class WireGenerator {
    static final String PACKAGE = "io.craton.hsm.gateway.wire";

    public static void main(String[] args) throws IOException {
        if (args.length != 3 || !args[1].matches("java|c")) {
            System.err.println("usage: java WireGenerator.java SCHEMA_DIR java|c OUTPUT_DIR");
            System.exit(2);
        }
        Path schemas = Path.of(args[0]);
        Path output = Path.of(args[2]);
        Schema schema = Schema.read(schemas.resolve("wire.schema"));
        Pkcs11Tables tables = Pkcs11Tables.read(schemas);

        if (args[1].equals("java")) {
            Path java = output.resolve(PACKAGE.replace('.', '/'));
            new JavaWire(schema).files().forEach((name, text) -> write(java.resolve(name), text));
            new JavaConstants(tables).files().forEach((name, text) -> write(java.resolve(name), text));
        } else {
            new CWire(schema).files().forEach((name, text) -> write(output.resolve(name), text));
            new CHeader(tables).files().forEach((name, text) -> write(output.resolve(name), text));
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                Files.writeString(file, text);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
