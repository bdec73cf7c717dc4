package io.craton.hsm.ops.cluster.upgrade;

import io.craton.hsm.ops.cluster.AccessKey;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;

/** The application that uses every interface but PKCS#11, with an API token, an access key and a certificate. */
record Shop(KmsApplication application, AccessKey accessKey) {
    static final String NAME = "shop";
    static final String RIGHTS = " --all-keys --allow use,export,create,destroy,lifecycle";

    /** "sample data!" in Base64, which is the same in the alphabet for URLs. */
    static final String DATA = "c2FtcGxlIGRhdGEh";

    static Shop onboard(OldCluster cluster, OldAdmin admin) throws IOException {
        TestCluster nodes = cluster.nodes();
        Path files = cluster.file(NAME);
        admin.done("application onboard " + NAME + " --for native,vault,aws,azure,kmip --token " + nodes.token()
                + RIGHTS + " --out " + files);
        admin.done("application certificate " + NAME + " --out " + nodes.applicationFiles(NAME));
        return new Shop(
                new KmsApplication(
                        nodes,
                        NAME,
                        Files.readString(files.resolve("api.token")).strip()),
                AccessKey.of(admin.json("application credential create --access-key " + NAME)));
    }

    BearerClient at(String node) {
        return new BearerClient(application.cluster(), node, application.apiToken());
    }

    /** The caller closes the signer that it gives this to. */
    Signer.Https https(String node) {
        return Signer.Https.connect(application, node, HttpClient.Version.HTTP_1_1);
    }
}
