package io.craton.hsm.kms.aws;

import io.craton.hsm.auth.application.ApplicationAuthenticator;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.kms.KmsRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The signature of a request (AWS Signature Version 4, in the Authorization header or in the query), ready to be verified. */
record SignatureV4(String region, ApplicationAuthenticator.Proof.SignedRequest proof) {
    /** As at AWS. An intercepted request can be repeated for this long. */
    static final Duration MAX_SKEW = Duration.ofMinutes(5);

    private static final Pattern AUTHORIZATION = Pattern.compile("AWS4-HMAC-SHA256 +Credential=(?<id>[^/]{1,128}+)/"
            + "(?<scope>(?<day>\\d{8})/(?<region>[^/]{0,64}+)/(?<service>[^/]{1,32}+)/aws4_request), *"
            + "SignedHeaders=(?<headers>[^,]{1,1024}+), *Signature=(?<signature>.{64})");
    private static final String SIGNATURE = "X-Amz-Signature";
    private static final Pattern TIME = Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)Z");
    private static final Pattern BLANKS = Pattern.compile("[ \t]+");
    private static final List<String> MUST_BE_SIGNED = List.of("host", "x-amz-date", "x-amz-target");

    /** @param request with a path that needs no percent-encoding */
    static SignatureV4 of(KmsRequest request, String service, Instant now) {
        Map<String, String> query = request.parameters();
        Matcher header = AUTHORIZATION.matcher(authorization(request, query));
        if (!header.matches()) {
            throw AwsError.INCOMPLETE_SIGNATURE.because("The signature must have the form of AWS4-HMAC-SHA256.");
        }
        String time = isPresigned(request)
                ? query.getOrDefault("X-Amz-Date", "")
                : request.header("x-amz-date").orElse("");
        checkSkew(parse(time), now);
        checkExpiry(parse(time), query.get("X-Amz-Expires"), now);
        if (service.equals("sts") && header.group("service").equals("kms")) {
            throw AwsError.INCOMPLETE_SIGNATURE.because(
                    "A request to KMS needs the header X-Amz-Target, also with a presigned URL.");
        }
        if (!time.startsWith(header.group("day")) || !header.group("service").equals(service)) {
            throw AwsError.INVALID_REQUEST_SIGNATURE.because(
                    "The credential must be scoped to the day of X-Amz-Date and to the service " + service + ".");
        }
        String scope = header.group("scope");
        String signed = "AWS4-HMAC-SHA256\n" + time + "\n" + scope + "\n"
                + Sha256.hex(canonical(request, query, header.group("headers")));
        return new SignatureV4(
                header.group("region"),
                new ApplicationAuthenticator.Proof.SignedRequest(
                        header.group("id"), scope, signed, header.group("signature")));
    }

    static boolean isPresigned(KmsRequest request) {
        return ("&" + request.query()).contains("&" + SIGNATURE + "=");
    }

    /** The header, or what it would be for a presigned URL. */
    private static String authorization(KmsRequest request, Map<String, String> query) {
        Optional<String> header = request.header("authorization");
        if (!isPresigned(request)) {
            return header.orElseThrow(
                    () -> AwsError.MISSING_AUTHENTICATION.because("Sign the request with an access key."));
        }
        if (header.isPresent()) {
            throw AwsError.INCOMPLETE_SIGNATURE.because("A presigned URL takes no Authorization header.");
        }
        return query.get("X-Amz-Algorithm") + " Credential=" + query.get("X-Amz-Credential") + ",SignedHeaders="
                + query.get("X-Amz-SignedHeaders") + ",Signature=" + query.get(SIGNATURE);
    }

    /** Leaves only the unreserved characters of RFC 3986. */
    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    /** It has the digest of the body that arrived, whatever X-Amz-Content-SHA256 says. */
    private static byte[] canonical(KmsRequest request, Map<String, String> query, String signedHeaders) {
        List<String> names = Arrays.asList(signedHeaders.split(";", -1));
        for (String name : MUST_BE_SIGNED) {
            if (request.headers().containsKey(name) && !names.contains(name)) {
                throw AwsError.INCOMPLETE_SIGNATURE.because("The header " + name + " must be signed.");
            }
        }
        StringBuilder text = new StringBuilder(512)
                .append(request.method())
                .append('\n')
                .append(request.path())
                .append('\n')
                .append(query.keySet().stream()
                        .filter(name -> !name.equals(SIGNATURE))
                        .sorted(Comparator.comparing(SignatureV4::encoded))
                        .map(name -> encoded(name) + "=" + encoded(query.getOrDefault(name, "")))
                        .collect(Collectors.joining("&")))
                .append('\n');
        String previous = "";
        for (String name : names) {
            List<String> values = request.headers().getOrDefault(name, List.of());
            // Without repetitions, the text is no longer than the headers.
            if (values.isEmpty() || name.compareTo(previous) <= 0) {
                throw AwsError.INCOMPLETE_SIGNATURE.because(
                        "SignedHeaders must list headers of the request, in order.");
            }
            previous = name;
            text.append(name).append(':');
            values.forEach(value -> text.append(trimmed(value)).append(','));
            text.setCharAt(text.length() - 1, '\n');
        }
        text.append('\n').append(signedHeaders).append('\n').append(Sha256.hex(request.body()));
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String trimmed(String value) {
        return (value.contains("  ") || value.contains("\t")
                        ? BLANKS.matcher(value).replaceAll(" ")
                        : value)
                .strip();
    }

    private static Instant parse(String time) {
        Matcher parts = TIME.matcher(time);
        try {
            if (parts.matches()) {
                int[] at = new int[parts.groupCount()];
                Arrays.setAll(at, i -> Integer.parseInt(parts.group(i + 1)));
                return LocalDateTime.of(at[0], at[1], at[2], at[3], at[4], at[5])
                        .toInstant(ZoneOffset.UTC);
            }
        } catch (DateTimeException _) {
            // Refused below.
        }
        throw AwsError.INCOMPLETE_SIGNATURE.because("X-Amz-Date must have the form 20260131T120000Z.");
    }

    /** It can only shorten {@link #MAX_SKEW}. */
    private static void checkExpiry(Instant signed, @Nullable String seconds, Instant now) {
        if (seconds != null
                && (!seconds.matches("\\d{1,9}")
                        || signed.plusSeconds(Long.parseLong(seconds)).isBefore(now))) {
            throw AwsError.INVALID_REQUEST_SIGNATURE.because(
                    "Signature expired: the seconds in X-Amz-Expires have passed.");
        }
    }

    private static void checkSkew(Instant signed, Instant now) {
        if (Math.abs(now.getEpochSecond() - signed.getEpochSecond()) > MAX_SKEW.toSeconds()) {
            throw AwsError.INVALID_REQUEST_SIGNATURE.because(
                    (signed.isBefore(now) ? "Signature expired" : "Signature not yet current") + ": it was made at "
                            + signed + ", and the cluster's time is " + now + ". Check the client's clock.");
        }
    }
}
