package io.craton.hsm.ops.cluster.pkcs11;

import io.craton.hsm.core.Octets;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.TreeMap;

/** Drives {@code p11_vectors}, which runs single operations through the module. Not thread-safe. */
final class VectorProgram implements AutoCloseable {
    /** The placeholder for empty data. */
    private static final String NOTHING = ".";

    /** The result of one command. The output is hexadecimal and may be empty. */
    record Answer(long code, String output) {
        boolean succeeded() {
            return code == Ckr.OK;
        }
    }

    /** Attributes of a key, by number. */
    static final class Key {
        private final Map<Long, String> attributes = new TreeMap<>();

        Key(long objectClass, long keyType) {
            number(Cka.CLASS, objectClass).number(Cka.KEY_TYPE, keyType).flag(Cka.TOKEN, false);
        }

        Key number(long type, long value) {
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            return hex(type, Octets.wrap(bytes.putLong(value).array()).toHex());
        }

        Key flag(long type, boolean value) {
            return hex(type, value ? "01" : "00");
        }

        Key hex(long type, String value) {
            attributes.put(type, value.isEmpty() ? NOTHING : value);
            return this;
        }

        /** Adds an unsigned number, without the leading zero byte of a signed encoding. */
        Key unsigned(long type, String value) {
            return hex(type, value.startsWith("00") && value.length() > 2 ? value.substring(2) : value);
        }

        private String line() {
            StringBuilder line = new StringBuilder("key");
            attributes.forEach((type, value) ->
                    line.append(' ').append(Long.toHexString(type)).append('=').append(value));
            return line.toString();
        }
    }

    private final Process process;
    private final BufferedWriter commands;
    private final BufferedReader answers;
    private String key = "";
    private Answer made = new Answer(Ckr.OK, "");

    VectorProgram(TestCluster cluster) {
        try {
            ProcessBuilder builder = new ProcessBuilder(
                            cluster.compile("p11_vectors").toString(),
                            cluster.module().toString(),
                            cluster.token(),
                            cluster.pinFile().toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment()
                    .put(
                            "CRATON_HSM_CONFIG",
                            cluster.home().resolve("client.conf").toString());
            process = builder.start();
            commands = process.outputWriter();
            answers = process.inputReader();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates the key, selects it for later operations and returns the result. */
    Answer use(Key wanted) {
        String line = wanted.line();
        if (!line.equals(key)) {
            made = ask(line);
            key = line;
        }
        return made;
    }

    /** Runs one operation with the current key. */
    Answer run(String command, long mechanism, String parameters, String... data) {
        StringBuilder line = new StringBuilder(command).append(' ').append(Long.toHexString(mechanism));
        line.append(' ').append(parameters);
        for (String each : data) {
            line.append(' ').append(each.isEmpty() ? NOTHING : each);
        }
        return ask(line.toString());
    }

    /** Joins the parts of a parameter string, keeping empty parts. */
    static String parameters(String kind, Object... parts) {
        StringBuilder text = new StringBuilder(kind);
        for (Object part : parts) {
            String each = String.valueOf(part);
            text.append(':').append(each.isEmpty() ? NOTHING : each);
        }
        return text.toString();
    }

    private Answer ask(String line) {
        try {
            commands.write(line);
            commands.newLine();
            commands.flush();
            String said = answers.readLine();
            if (said == null) {
                throw new AssertionError("p11_vectors ended at: " + line);
            }
            String[] words = said.split(" ", 2);
            return new Answer(Long.parseLong(words[0], 16), words[1].equals(NOTHING) ? "" : words[1]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
    }
}
