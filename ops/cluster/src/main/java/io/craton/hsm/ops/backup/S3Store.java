package io.craton.hsm.ops.backup;

import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Backups in a bucket of S3-compatible storage. At most one part of a file is in memory. */
final class S3Store implements BackupStore {
    /** S3 requires at least 5 MiB, and allows 10 000 parts. */
    static final int PART_BYTES = 8 << 20;

    private static final int NOT_FOUND = 404;
    private static final int RANGE_NOT_SATISFIABLE = 416;

    private final BackupSettings.S3 settings;
    private final Map<String, String> environment;
    private final S3CredentialSource credentials;

    /** @param environment the variables with credentials and proxies */
    S3Store(BackupSettings.S3 settings, Map<String, String> environment) {
        this.settings = settings;
        this.environment = environment;
        this.credentials = new S3CredentialSource(settings, environment, TimeOfDay.CLOCK);
    }

    private S3Connection connect() throws IOException {
        return new S3Connection(settings, credentials, environment);
    }

    @Override
    public String locate(String name) {
        return "s3://" + settings.bucket() + "/" + settings.prefix() + name;
    }

    @Override
    public void put(BackupName name, Path file) throws IOException {
        try (S3Connection s3 = connect()) {
            if (Files.size(file) <= PART_BYTES) {
                s3.send(content(s3.object(name), Files.readAllBytes(file)));
            } else {
                putInParts(s3, name, file);
            }
        }
    }

    private static void putInParts(S3Connection s3, BackupName name, Path file) throws IOException {
        Response begun = s3.send(s3.object(name).method(HttpMethod.POST).query("uploads", ""));
        String upload = AwsXml.parse(begun.content(), "InitiateMultipartUploadResult")
                .flatMap(it -> it.text("UploadId"))
                .orElseThrow(() -> s3.refusal(begun));
        try (InputStream in = Files.newInputStream(file)) {
            StringBuilder parts = new StringBuilder();
            int number = 1;
            for (byte[] part = in.readNBytes(PART_BYTES); part.length > 0; part = in.readNBytes(PART_BYTES)) {
                Response stored = s3.send(content(s3.object(name), part)
                        .query("partNumber", String.valueOf(number))
                        .query("uploadId", upload));
                String tag = stored.firstHeader("etag").orElseThrow(() -> s3.refusal(stored));
                parts.append("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>".formatted(number++, tag));
            }
            Response completed = s3.send(s3.object(name)
                    .method(HttpMethod.POST)
                    .query("uploadId", upload)
                    .header("Content-Type", "application/xml")
                    .requestBody("<CompleteMultipartUpload>" + parts + "</CompleteMultipartUpload>"));
            // This request can fail with status 200.
            if (!completed.contentUtf8().contains("<CompleteMultipartUploadResult")) {
                throw s3.refusal(completed);
            }
        } catch (IOException e) {
            try {
                s3.send(s3.object(name).method(HttpMethod.DELETE).query("uploadId", upload));
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /** Buckets with object lock require the MD5 checksum. It protects nothing here. */
    private static Request content(Request request, byte[] bytes) {
        try {
            byte[] checksum = MessageDigest.getInstance("MD5").digest(bytes);
            return request.method(HttpMethod.PUT)
                    .header("Content-Type", "application/octet-stream")
                    .header("Content-MD5", Base64.getEncoder().encodeToString(checksum))
                    .requestBody(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the JDK has MD5", e);
        }
    }

    @Override
    public List<Entry> list(String cluster) throws IOException {
        try (S3Connection s3 = connect()) {
            return new S3Listing(s3, settings)
                    .read(cluster + "-", name -> name.cluster().equals(cluster));
        }
    }

    @Override
    public long bytes(BackupName name) throws IOException {
        try (S3Connection s3 = connect()) {
            return new S3Listing(s3, settings)
                    .read(name.toString(), name::equals).stream()
                            .findFirst()
                            .orElseThrow(() -> new NoSuchFileException(locate(name.toString())))
                            .bytes();
        }
    }

    @Override
    public byte[] read(BackupName name, long offset, int length) throws IOException {
        try (S3Connection s3 = connect()) {
            Response response = s3.send(
                    s3.object(name).header("Range", "bytes=" + offset + "-" + (offset + length - 1)),
                    NOT_FOUND,
                    RANGE_NOT_SATISFIABLE);
            if (response.statusCode() == NOT_FOUND) {
                throw new NoSuchFileException(locate(name.toString()));
            }
            if (response.isOk() && response.content().length > length) {
                throw new IOException(settings.bucketUrl() + " does not support ranges");
            }
            return response.isOk() ? response.content() : new byte[0];
        }
    }

    @Override
    public void delete(BackupName name) throws IOException {
        try (S3Connection s3 = connect()) {
            s3.send(s3.object(name).method(HttpMethod.DELETE), NOT_FOUND);
        }
    }
}
