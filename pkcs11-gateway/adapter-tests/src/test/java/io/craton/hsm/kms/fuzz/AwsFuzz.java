package io.craton.hsm.kms.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kms.aws.AwsClient;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Fuzzes the AWS KMS API, STS and XKS. An input is a line with an operation, a path of XKS or nothing for STS, optionally
 * with {@code HEADER=VALUE} after tabs, and then the body. The request is signed unless it has an Authorization header.
 */
public final class AwsFuzz {
    private AwsFuzz() {}

    public static void fuzzerInitialize() {
        FuzzedToken.prepare();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String[] parts = new String(input, StandardCharsets.ISO_8859_1).split("\n", 2);
        String[] words = parts[0].split("\t", -1);
        boolean isXks = words[0].startsWith("/");
        String service = isXks ? "kms-xks-proxy" : words[0].isEmpty() ? "sts" : "kms";
        Map<String, String> headers =
                new HashMap<>(service.equals("kms") ? Map.of("x-amz-target", "TrentService." + words[0]) : Map.of());
        for (int i = 1; i < words.length; i++) {
            String[] header = words[i].split("=", 2);
            headers.put(header[0], header[header.length - 1]);
        }
        byte[] body = (parts.length > 1 ? parts[1] : "").getBytes(StandardCharsets.ISO_8859_1);
        AwsClient client = new AwsClient(FuzzedToken.FIXTURE, "fuzzer");

        int status = client.send(client.signed(isXks ? "/kms/xks" + words[0] : "/", service, headers, body))
                .response()
                .status();

        assertThat(status).isIn(200, 400, 401, 403, 404, 501);
        if (headers.containsKey("authorization")) {
            assertThat(status).isNotEqualTo(200);
        }
    }
}
