package io.craton.hsm.ops.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.formats.file.PrivateFile;
import io.javalin.Javalin;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DownloadsTest {
    private final HttpClient client = HttpClient.newHttpClient();
    private volatile PrivateFile.Content content = _ -> {};
    private final Javalin server = Javalin.create(config -> config.routes.get(
                    "/",
                    context -> Downloads.send(context, new FormResult.Download("a\"b", content, "/"))
                            .ifPresent(failure -> context.result(failure.toString()))))
            .start("127.0.0.1", 0);

    @AfterEach
    void stop() {
        client.shutdownNow();
        server.stop();
    }

    private CompletableFuture<HttpResponse<String>> download() {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port()))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private void failAfter(int bytes) {
        content = out -> {
            out.write(new byte[bytes]);
            throw new IOException("The disk failed.");
        };
    }

    @Test
    void anEarlyFailureIsShownInsteadOfAFile() {
        failAfter(10);
        HttpResponse<String> response = download().join();

        assertThat(response.body()).startsWith("Rejected").contains("The disk failed.");
        assertThat(response.headers().firstValue("Content-Disposition")).isEmpty();
    }

    @Test
    void aLateFailureDoesNotLookLikeTheEndOfTheFile() {
        failAfter(1 << 20);

        assertThatThrownBy(download()::join).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void refusesOneDownloadMoreThanTheLimit() {
        CompletableFuture<Integer> last = new CompletableFuture<Integer>().orTimeout(1, TimeUnit.MINUTES);
        content = out -> out.write(last.join());
        var all =
                Stream.generate(this::download).limit(Downloads.MAX_RUNNING + 1).toList();
        CompletableFuture.anyOf(all.toArray(CompletableFuture<?>[]::new)).join();
        last.complete((int) 'x');

        assertThat(all.stream().map(it -> it.join().body()).filter(body -> !body.equals("x")))
                .singleElement()
                .asString()
                .contains("busy");
        assertThat(download().join().headers().firstValue("Content-Disposition"))
                .contains("attachment; filename=\"a_b\"");
    }
}
