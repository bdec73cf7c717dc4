package io.craton.hsm.kms.protocols;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.aws.AwsAdapter;
import io.craton.hsm.kms.aws.XksAdapter;
import io.craton.hsm.kms.azure.EkmAdapter;
import io.craton.hsm.kms.azure.KeyVaultAdapter;
import io.craton.hsm.kms.rpc.GrpcAdapter;
import io.craton.hsm.kms.rpc.RestAdapter;
import io.craton.hsm.kms.vault.adapter.VaultAdapter;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The protocols of the KMS listener that this module implements. KMIP has its own module. */
public final class Protocols {
    private Protocols() {}

    /** The adapters of these interfaces, in the order in which they are asked whether they serve a request. */
    public static List<KmsAdapter> of(Set<ApplicationInterface> configured, KmsAccess access, KmsNode node) {
        return Stream.of(
                        new GrpcAdapter(access, node),
                        new AwsAdapter(access),
                        new XksAdapter(access, node),
                        new RestAdapter(access),
                        new VaultAdapter(access, node),
                        new KeyVaultAdapter(access),
                        new EkmAdapter(access, node))
                .filter(adapter -> configured.contains(adapter.served()))
                .toList();
    }
}
