package io.craton.hsm.ops.kms.protocols;

import io.craton.hsm.ops.kms.KmsAccess;
import io.craton.hsm.ops.kms.KmsAdapter;
import io.craton.hsm.ops.kms.KmsNode;
import io.craton.hsm.ops.kms.rpc.GrpcAdapter;
import io.craton.hsm.ops.kms.rpc.RestAdapter;
import io.craton.hsm.ops.kms.vault.adapter.VaultAdapter;
import java.util.List;

/** The protocols of the KMS listener. */
public final class Protocols {
    private Protocols() {}

    /** In the order in which they are asked whether they serve a request. */
    public static List<KmsAdapter> all(KmsAccess access, KmsNode node) {
        return List.of(new GrpcAdapter(access, node), new RestAdapter(access), new VaultAdapter(access, node));
    }
}
