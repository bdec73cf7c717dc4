package io.craton.hsm.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.crypto.key.KeyPairParameters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures the schemes of the catalogue on each backend and with {@code openssl speed}, on one thread, in operations
 * per CPU second. Not a test: {@code bin/bench crypto} runs its main method with the number of rounds and the
 * milliseconds per round.
 */
final class BackendBenchmark {
    /** The factor by which another backend must be faster to call the preferred one into question. */
    private static final double CLEARLY = 1.3;

    private static final int NEW_KEYS = 15;

    /** The rates of one operation by backend. {@code peer} is 0 if OpenSSL does not measure it. */
    private record Row(BenchedOperation operation, double peer, Map<String, Double> reused, Map<String, Double> cold) {
        String firstChoice() {
            return operation.backends().getFirst();
        }
    }

    private final Map<String, CryptoModule> modules = new LinkedHashMap<>();
    private final Map<List<String>, List<String>> peers = new HashMap<>();
    private final int rounds;
    private final long roundMillis;

    private BackendBenchmark(int rounds, long roundMillis) {
        this.rounds = rounds;
        this.roundMillis = roundMillis;
        // No other backend supports the key types of bc, so the module with all backends can represent it.
        modules.put("awslc", Modules.awslc());
        modules.put("jdk", Modules.jdk());
        modules.put("bc", Modules.all());
        modules.put("bcfips", Modules.approved());
        modules.put("libcrypto", Modules.libcrypto());
    }

    /** The arguments are the rounds, the milliseconds of each, and optionally the name of the only operation. */
    public static void main(String[] arguments) {
        BackendBenchmark benchmark = new BackendBenchmark(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1]));
        if (arguments.length > 2) {
            benchmark.printMicroseconds(arguments[2]);
        } else {
            benchmark.run();
        }
    }

    /** Prints the time of one operation on the backend that a node chooses for it. */
    @SuppressWarnings("SystemOut")
    private void printMicroseconds(String name) {
        BenchedOperation operation = BenchedOperations.all(Modules.all()).stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
        System.out.println(1e6 / perSecond(operation.reused().apply(Modules.all())));
    }

    @SuppressWarnings("SystemOut")
    private void run() {
        List<Row> rows = new ArrayList<>();
        List<BenchedOperation> operations = BenchedOperations.all(Modules.all());
        // Warms up the JIT compiler on the shared code paths.
        operations.subList(0, 2).forEach(this::measure);
        for (BenchedOperation operation : operations) {
            Row row = measure(operation);
            System.err.println(line(row, row.reused()) + line(row, row.cold()));
            rows.add(row);
        }
        System.out.println("Engine and key reused:\n");
        print(rows, Row::reused);
        System.out.println("\nKey loaded, used once and closed:\n");
        print(rows.stream().filter(row -> !row.cold().isEmpty()).toList(), Row::cold);
        System.out.println("\nAnother backend is clearly faster than the first choice:\n");
        rows.forEach(BackendBenchmark::printFaster);
        System.out.println("\nA new RSA-2048 private key is loaded for the first time, ms:\n");
        loadNewKeys();
    }

    private Row measure(BenchedOperation operation) {
        Map<String, Double> reused = new LinkedHashMap<>();
        Map<String, Double> cold = new LinkedHashMap<>();
        modules.forEach((name, module) -> {
            if (operation.backends().contains(name)
                    && operation.reused().apply(module).run().isDone()) {
                reused.put(name, perSecond(operation.reused().apply(module)));
                operation.cold().ifPresent(work -> cold.put(name, perSecond(work.apply(module))));
            }
        });
        double peer = operation
                .peer()
                .map(speed -> speed.rate(peers.computeIfAbsent(speed.arguments(), _ -> speed.measure())))
                .orElse(0.0);
        return new Row(operation, peer, reused, cold);
    }

    private double perSecond(BenchedOperation.Work work) {
        return BenchedRate.perSecond(work, rounds, roundMillis);
    }

    @SuppressWarnings("SystemOut")
    private void print(List<Row> rows, Function<Row, Map<String, Double>> rates) {
        System.out.println("| operation | openssl speed | " + String.join(" | ", modules.keySet()) + " |");
        System.out.println("|---|---" + "|---".repeat(modules.size()) + "|");
        rows.forEach(row -> System.out.println(line(row, rates.apply(row))));
    }

    private String line(Row row, Map<String, Double> rates) {
        String figures =
                modules.keySet().stream().map(name -> figure(row, name, rates)).collect(Collectors.joining(" | "));
        return "| " + row.operation().name() + " | " + (row.peer() == 0 ? "–" : inThousands(row.peer())) + " | "
                + figures + " |";
    }

    private static String figure(Row row, String backend, Map<String, Double> rates) {
        Double rate = rates.get(backend);
        if (rate == null) {
            return "–";
        }
        String ratio = row.peer() == 0 ? "" : String.format(Locale.ROOT, " (%.2f)", rate / row.peer());
        String figure = inThousands(rate) + ratio;
        return backend.equals(row.firstChoice()) ? "**" + figure + "**" : figure;
    }

    private static String inThousands(double rate) {
        return rate < 10_000
                ? String.format(Locale.ROOT, rate < 100 ? "%.1f" : "%.0f", rate)
                : String.format(Locale.ROOT, rate < 100_000 ? "%.1fk" : "%.0fk", rate / 1000);
    }

    @SuppressWarnings("SystemOut")
    private static void printFaster(Row row) {
        Double first = row.reused().get(row.firstChoice());
        row.reused().forEach((backend, rate) -> {
            if (first != null && rate > first * CLEARLY) {
                System.out.printf(
                        Locale.ROOT,
                        "- %s: %s, %.2f times %s%n",
                        row.operation().name(),
                        backend,
                        rate / first,
                        row.firstChoice());
            }
        });
    }

    /** Measured separately, because a module may validate a key on first load and cache the result. */
    @SuppressWarnings("SystemOut")
    private void loadNewKeys() {
        List<BenchedKey> keys = IntStream.range(0, NEW_KEYS)
                .mapToObj(_ -> BenchedKey.pair(
                                Modules.all(),
                                Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                                new KeyPairParameters.Rsa(2048, Octets.ofHex("010001")))
                        .own())
                .toList();
        modules.forEach((name, module) -> {
            if (Mechanism.RSA_PKCS_KEY_PAIR_GEN.backends().contains(name)) {
                double[] millis = keys.stream()
                        .mapToDouble(key -> BenchedRate.millisOf(() -> key.load(module)))
                        .sorted()
                        .toArray();
                System.out.printf(Locale.ROOT, "- %s: %.2f%n", name, millis[NEW_KEYS / 2]);
            }
        });
    }
}
