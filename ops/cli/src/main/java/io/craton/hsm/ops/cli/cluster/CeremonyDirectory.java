package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.cli.cluster.CeremonyPlan.Custodian;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of a running ceremony, and which custodians have confirmed their shares. No file contains a secret. */
final class CeremonyDirectory {
    static final String SHARE = ".share";
    static final String CONFIRMATION = ".confirmation";
    static final String REPORT = "report.json";

    private final Path directory;
    private final CeremonyPlan plan;
    private final ShareSet set;
    private final Instant started = now();
    private final List<Delivery> deliveries = new ArrayList<>();

    private record Report(
            String title,
            String planSha256,
            Instant started,
            String shareSet,
            List<CustodianReport> custodians,
            List<String> witnesses) {}

    private record CustodianReport(
            String name,
            int share,
            String publicKeySha256,
            String shareFileSha256,
            @Nullable Instant confirmed,
            int wrongConfirmations) {}

    private static final class Delivery {
        final Custodian custodian;
        final int number;
        final String fileSha256;
        final String code;

        @Nullable
        Instant confirmed;

        String lastWrongCode = "";
        int wrongCodes;

        Delivery(Custodian custodian, Share share, String fileSha256) {
            this.custodian = custodian;
            this.number = share.number();
            this.fileSha256 = fileSha256;
            this.code = ShareEnvelope.confirmation(share);
        }
    }

    /** Writes the encrypted share of each custodian. */
    CeremonyDirectory(Path directory, CeremonyPlan plan, ShareSet.Split split)
            throws IOException, GeneralSecurityException {
        this.directory = directory;
        this.plan = plan;
        this.set = split.set();
        for (Share share : split.shares()) {
            Custodian custodian = plan.custodians().get(share.number() - 1);
            byte[] file = ShareEnvelope.seal(share, custodian.key()).pem().getBytes(StandardCharsets.US_ASCII);
            PrivateFile.replace(directory.resolve(custodian.name() + SHARE), file);
            deliveries.add(new Delivery(custodian, share, Sha256.hex(file)));
        }
    }

    /** Shares of an earlier ceremony may still be in use, and must never be overwritten. */
    static void requireEmpty(Path directory) throws CliException, IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                if (files.findAny().isPresent()) {
                    throw new CliException(ExitCode.USAGE, directory + " is not empty; use a new directory");
                }
            }
        }
    }

    /** Checks the confirmations that have arrived, and returns the custodians whose confirmations are missing. */
    List<String> unconfirmed(Consumer<String> notes) throws IOException {
        List<String> missing = new ArrayList<>();
        for (Delivery delivery : deliveries) {
            Path file = directory.resolve(delivery.custodian.name() + CONFIRMATION);
            if (delivery.confirmed == null && Files.isRegularFile(file)) {
                check(delivery, CeremonyPlan.text(file), notes);
            }
            if (delivery.confirmed == null) {
                missing.add(delivery.custodian.name());
            }
        }
        return missing;
    }

    private static void check(Delivery delivery, String content, Consumer<String> notes) {
        String code = content.strip().toLowerCase(Locale.ROOT);
        if (MessageDigest.isEqual(
                code.getBytes(StandardCharsets.US_ASCII), delivery.code.getBytes(StandardCharsets.US_ASCII))) {
            delivery.confirmed = now();
            notes.accept(delivery.custodian.name() + " has confirmed share " + delivery.number + ".");
        } else if (!code.isEmpty() && !code.equals(delivery.lastWrongCode)) {
            delivery.lastWrongCode = code;
            delivery.wrongCodes++;
            notes.accept("The confirmation of " + delivery.custodian.name() + " does not match share " + delivery.number
                    + ". Replace it.");
        }
    }

    /** Records what this program saw, so that a transcript can be signed even if the program dies after the switch. */
    void writeReport() throws IOException {
        List<CustodianReport> custodians = deliveries.stream()
                .map(it -> new CustodianReport(
                        it.custodian.name(),
                        it.number,
                        it.custodian.fingerprint(),
                        it.fileSha256,
                        it.confirmed,
                        it.wrongCodes))
                .toList();
        Report report =
                new Report(plan.title(), plan.sha256(), started, set.encoded().toHex(), custodians, plan.witnesses());
        PrivateFile.replace(directory.resolve(REPORT), ApiJson.MAPPER.writeValueAsBytes(report));
    }

    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }
}
