package io.craton.hsm.ops.backup;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.TokenLimits;
import java.io.IOException;
import java.util.List;

/**
 * The first record of a token backup.
 *
 * @param format {@value #FORMAT}
 * @param cluster the name of the cluster that created the backup
 * @param version the program version that created the backup
 * @param created ISO 8601, UTC
 * @param minPinLength 0 if the token has no minimum of its own
 * @param objects the number of objects in the backup
 * @param omitted the number of stateful private keys that were left out
 * @param handles the backup uses the first this many handles of token objects
 */
public record TokenManifest(
        int format,
        String cluster,
        String version,
        String created,
        String label,
        String serial,
        int minPinLength,
        String keyPolicy,
        List<String> exemptions,
        int objects,
        int omitted,
        int handles) {
    static final int FORMAT = 1;

    private static final int MAX_BYTES = 4_096;
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    byte[] encode() throws IOException {
        return JSON.writeValueAsBytes(this);
    }

    /** A manifest can be forged with the secret of its backup, so every field is checked. */
    static TokenManifest decode(byte[] bytes) throws BackupException {
        TokenManifest manifest;
        try {
            manifest = bytes.length > MAX_BYTES ? null : JSON.readValue(bytes, TokenManifest.class);
        } catch (IOException e) {
            throw new BackupException("the backup has no valid manifest");
        }
        if (manifest != null && manifest.format != FORMAT) {
            throw new BackupException(
                    "the backup has format " + manifest.format + "; this version supports format " + FORMAT);
        }
        if (manifest == null || !manifest.isValid()) {
            throw new BackupException("the backup has no valid manifest");
        }
        return manifest;
    }

    public TokenPolicy policy() {
        return TokenPolicy.named(keyPolicy, exemptions).orElseThrow();
    }

    private boolean isValid() {
        return TokenPolicy.named(keyPolicy, exemptions).isPresent()
                && serial.matches("[0-9A-Za-z]{1,16}")
                && cluster.matches("[a-z0-9-]{1,32}")
                && created.matches("[0-9T:.-]{1,40}Z")
                && (minPinLength == 0
                        || (minPinLength >= TokenLimits.MIN_PIN_BYTES && minPinLength <= TokenLimits.MAX_MIN_PIN_BYTES))
                && objects >= 0
                && objects <= Math.min(handles, TokenLimits.MAX_OBJECTS)
                && omitted >= 0
                && handles <= RestoreStep.MAX_HANDLES;
    }
}
