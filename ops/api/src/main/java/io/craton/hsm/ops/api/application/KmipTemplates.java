package io.craton.hsm.ops.api.application;

import io.craton.hsm.core.application.ClientProfile;

/** The settings of each KMIP product, with variables in braces. */
final class KmipTemplates {
    private static final String FILES = """
        CA certificate: {directory}/ca.pem
        Client certificate: {directory}/client.pem
        Private key: {directory}/client.key
        """;

    private KmipTemplates() {}

    static String of(ClientProfile profile) {
        return switch (profile) {
            case NONE, KMIP, VSPHERE, SYNOLOGY, FORTIGATE, PERCONA -> "Servers: {kmipAddresses}\n" + FILES;
            case VAST -> "Server: {url}/kmip\n" + FILES;
            case PYKMIP, EDB -> """
                [client]
                host={kmipHosts}
                port={kmipPort}
                ca_certs={directory}/ca.pem
                certfile={directory}/client.pem
                keyfile={directory}/client.key
                ssl_version=PROTOCOL_TLS
                """;
            case VEEAM -> """
                Server: {kmipHost}
                Port: {kmipPort}
                Client certificate: {directory}/client.pfx
                Trusted root certificate: {directory}/ca.pem
                """;
            case MYSQL -> """
                SERVER={kmipHost}:{kmipPort}
                STANDBY_SERVER={kmipStandby}
                """;
            case MONGODB, MONGODB_DELEGATED -> """
                endpoint: {kmipHost}:{kmipPort}
                tlsCAFile: {directory}/ca.pem
                tlsCertificateKeyFile: {directory}/client-and-key.pem
                """;
            case OPENBAO -> """
                seal "kmip" {
                  endpoint    = "{kmipHost}:{kmipPort}"
                  kms_key_id  = "<KMIP identifier>"
                  client_cert = "{directory}/client.pem"
                  client_key  = "{directory}/client.key"
                  ca_cert     = "{directory}/ca.pem"
                }
                """;
        };
    }
}
