import java.nio.file.Path;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.ClusterApi;
import org.openapitools.client.api.KeyApi;
import org.openapitools.client.model.GenerateRequest;
import org.openapitools.client.model.RotationRotate;

/** Uses the generated client. Arguments: the cluster's home, a token's label, and its user PIN's file. */
class KeyLifecycle {
    private static Path home;

    public static void main(String[] arguments) throws Exception {
        home = Path.of(arguments[0]);
        String token = arguments[1];
        String pin = java.nio.file.Files.readString(Path.of(arguments[2])).strip();

        var cluster = new ClusterApi(at("n2")).clusterShow();
        System.out.println("nodes " + cluster.getNodes().size() + ", answered by " + cluster.getAnsweredBy());

        var request = new GenerateRequest().type("aes").label("cards");
        var created = new KeyApi(at("n1")).keyGenerate(token, request, pin, null, null, null);
        System.out.println("created with an ID: " + !created.getId().isEmpty());

        var rotated = new KeyApi(at("n2")).keyRotate(token, "cards", new RotationRotate(), pin, null, null, null);
        System.out.println("rotated to version " + rotated.getVersion());

        new KeyApi(at("n3")).keyDestroy(token, "cards", true, pin, null, null, null);
        try {
            new KeyApi(at("n1")).keyShow(token, "cards", pin, null);
        } catch (ApiException e) {
            System.out.println("afterwards " + e.getCode());
        }
    }

    private static ApiClient at(String node) {
        ApiClient client =
                new ApiClient().setHttpClientBuilder(io.craton.hsm.ops.cluster.ApiClient.builder(home, "demo"));
        client.updateBaseUri(io.craton.hsm.ops.cluster.ApiClient.url(home, node));
        return client;
    }
}
