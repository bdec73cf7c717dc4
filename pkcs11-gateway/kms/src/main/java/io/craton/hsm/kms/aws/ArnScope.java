package io.craton.hsm.kms.aws;

import io.craton.hsm.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;

/** The parts of an ARN before its resource. Clients check them, but none of them selects a key. */
record ArnScope(String partition, String region, String account) {
    /** The same in every cluster, so that ARNs stay valid when a token is restored elsewhere. */
    static final String ACCOUNT = "000000000000";

    private static final Pattern HOST_LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9-]*+(?<!-)");
    private static final Pattern REGION_OF_AWS = Pattern.compile("[a-z]{2,4}(-[a-z]+){1,2}-[0-9]{1,2}");

    /** By the start of their regions. */
    private static final Map<String, String> PARTITIONS = Map.of(
            "cn-", "aws-cn",
            "us-gov-", "aws-us-gov",
            "us-iso-", "aws-iso",
            "us-isob-", "aws-iso-b",
            "eu-isoe-", "aws-iso-e",
            "us-isof-", "aws-iso-f",
            "eusc-", "aws-eusc");

    static boolean isRegionOfAws(String region) {
        return REGION_OF_AWS.matcher(region).matches();
    }

    static ArnScope ofRegion(String region) {
        for (Map.Entry<String, String> partition : PARTITIONS.entrySet()) {
            if (region.startsWith(partition.getKey()) && isRegionOfAws(region)) {
                return new ArnScope(partition.getValue(), region, ACCOUNT);
            }
        }
        return new ArnScope("aws", region, ACCOUNT);
    }

    /** Clients accept only a region that could be part of a host name. */
    static String regionOfToken(String label) {
        return HOST_LABEL.matcher(label).matches()
                ? label
                : "token-" + Sha256.hex(label.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }

    String arn(String resource) {
        return "arn:" + partition + ":kms:" + region + ":" + account + ":" + resource;
    }
}
