package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.Endpoint.Reply;
import io.craton.hsm.ops.chaos.Step.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Removes the credential of an application and adds it again, at one node. Both changes go through {@code meta}. A step
 * ends when the node acts on the change, because the reply also waits for the sick nodes to confirm it.
 *
 * @param guest the KMS listener, for a client that presents the credential
 */
record CredentialProbe(
        Probe probe, Endpoint admin, Endpoint guest, String application, String credential, Duration pause) {
    private static final Duration POLL = Duration.ofMillis(250);

    void cycle() throws InterruptedException {
        change(Task.REVOKE_CREDENTIAL, "removeCredentials", false);
        change(Task.ADD_CREDENTIAL, "addCredentials", true);
    }

    private void change(Task task, String member, boolean admitted) throws InterruptedException {
        List<FutureTask<Reply>> sent = new ArrayList<>();
        probe.step(task, () -> {
            FutureTask<Reply> change = new FutureTask<>(() -> admin.send(admin.request(
                    "PUT", "/api/v1/applications/" + application, "{'" + member + "': ['" + credential + "']}")));
            sent.add(change);
            Thread.ofVirtual().start(change);
            awaitEffect(change, admitted);
        });
        try {
            sent.getLast().get();
        } catch (ExecutionException e) {
            // The change has taken effect, so only its reply was lost.
        }
        Thread.sleep(pause);
    }

    private void awaitEffect(FutureTask<Reply> change, boolean admitted) throws IOException, InterruptedException {
        while (true) {
            try {
                Reply reply = change.get(POLL.toMillis(), TimeUnit.MILLISECONDS);
                if (guestIs(admitted)) {
                    return;
                }
                reply.requireSuccess();
                throw new IOException("the change has no effect yet");
            } catch (ExecutionException e) {
                throw new IOException(e.getCause());
            } catch (TimeoutException e) {
                if (guestIs(admitted)) {
                    return;
                }
            }
        }
    }

    /** After many refusals, the status is 429 instead of 403. */
    private boolean guestIs(boolean admitted) throws IOException, InterruptedException {
        int status = guest.get("/v1/auth/token/lookup-self").status();
        return admitted ? status == 200 : status == 403 || status == 429;
    }
}
