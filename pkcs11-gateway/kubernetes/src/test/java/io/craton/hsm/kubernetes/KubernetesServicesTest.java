package io.craton.hsm.kubernetes;

import org.junit.jupiter.api.Nested;

/** Runs these cases in one process, because the start of a crypto module takes longer than all of them. */
class KubernetesServicesTest {
    @Nested
    class Client extends ClusterClientCases {}

    @Nested
    class Plugin extends KmsPluginCases {}

    @Nested
    class Signer extends TokenSignerCases {}

    @Nested
    class Provider extends CsiProviderCases {}
}
