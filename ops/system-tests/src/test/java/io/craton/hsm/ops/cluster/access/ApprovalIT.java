package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ApiClient.Reply;
import io.craton.hsm.ops.cluster.TestCluster;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change that needs approval, from request to execution, with real nodes and their journal. */
@Tag("cluster")
@Tag("full")
class ApprovalIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** It also ends the sessions of the operator, which shows whether it was executed. */
    private static final String RESET = "/api/v1/operators/reset-second-factor";

    private static final String SUBJECT = "{\"provider\":\"certificate\",\"name\":\"reset-subject\"}";

    @Test
    void executesAChangeOnceAfterAnotherOperatorApprovedItOnAnotherNode() {
        TestCluster cluster = TestCluster.shared();
        cluster.makeOperator("requester", "approving-officers");
        cluster.makeOperator("approver", "approving-officers");
        cluster.makeOperator("reset-subject", "viewers");
        try (ApiClient requester = ApiClient.operator(cluster.home(), "n3", "requester");
                ApiClient approver = ApiClient.operator(cluster.home(), "n2", "approver");
                ApiClient subject = ApiClient.operator(cluster.home(), "n1", "reset-subject")) {
            awaitApprovals(requester);
            awaitApprovals(approver);
            String token = expect(200, subject.post("/api/v1/sign-in/certificate", "{}"))
                    .at("/token")
                    .asText();

            String id =
                    expect(202, requester.post(RESET, SUBJECT)).at("/approval").asText();
            String approval = "/api/v1/approvals/" + id;
            expect(403, requester.post(approval + "/approve", "{}"));
            expect(202, requester.post(RESET, SUBJECT));
            expect(200, subject.get("/api/v1/operator", "Authorization", "Bearer " + token));

            expect(200, approver.post(approval + "/approve", "{}"));

            // On a slow machine the approver may get a response before the other node has finished.
            Awaitility.await()
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(expect(200, requester.get(approval))
                                    .at("/state")
                                    .asText())
                            .isEqualTo("executed"));

            expect(401, subject.get("/api/v1/operator", "Authorization", "Bearer " + token));
            Reply executed = expect(200, approver.get(approval));
            assertThat(executed.at("/open").toString()).isEqualTo("false");
            assertThat(executed.at("/approvedBy/0/operator").asText()).isEqualTo("certificate:approver");
            assertThat(expect(409, requester.post(RESET, SUBJECT)).body())
                    .as("an approval is valid for one change")
                    .contains(id);

            String next = expect(202, requester.post(RESET, SUBJECT.replace("reset-subject", "other")))
                    .at("/approval")
                    .asText();
            assertThat(next).isNotEqualTo(id);
            expect(200, approver.post("/api/v1/approvals/" + next + "/deny", "{}"));
        }
    }

    /** The nodes of a new cluster first have to agree on a level that has approvals. */
    private static void awaitApprovals(ApiClient api) {
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> expect(200, api.get("/api/v1/approvals")));
    }

    private static Reply expect(int status, Reply reply) {
        assertThat(reply.status()).as(reply.body()).isEqualTo(status);
        return reply;
    }
}
