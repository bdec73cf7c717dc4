package io.craton.hsm.kmip;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The context of one request message: its version, application, token and ID placeholder. Not thread-safe. */
public final class KmipCall {
    private final ProtocolVersion version;
    private final Authenticated application;
    private final Supplier<KeyService> token;
    private @Nullable KeyService keys;
    private @Nullable String placeholder;
    private @Nullable UndoLog undoLog;

    /** @param token is asked only if an operation needs keys */
    public KmipCall(ProtocolVersion version, Authenticated application, Supplier<KeyService> token) {
        this.version = version;
        this.application = application;
        this.token = token;
    }

    public ProtocolVersion version() {
        return version;
    }

    public Authenticated application() {
        return application;
    }

    public KeyService keys() {
        if (keys == null) {
            keys = token.get();
        }
        RequestTrace.noteToken(keys.slot());
        return keys;
    }

    /** The UniqueIdentifier of a payload, or else the ID placeholder. */
    public String identifier(Ttlv payload) {
        return identifier(payload, Tag.UNIQUE_IDENTIFIER);
    }

    public String identifier(Ttlv payload, Tag tag) {
        return payload.find(tag)
                .map(Ttlv::text)
                .or(() -> Optional.ofNullable(placeholder))
                .orElseThrow(() -> ResultReason.MISSING_DATA.because(
                        "The request names no object, and no earlier operation of its batch has given exactly one."));
    }

    /** Present while a later operation can still fail a batch with the option Undo. */
    public Optional<UndoLog> undoLog() {
        return Optional.ofNullable(undoLog);
    }

    public void setUndoLog(@Nullable UndoLog log) {
        undoLog = log;
    }

    /** The batch calls this with the results of operations. */
    public void setPlaceholder(@Nullable String identifier) {
        placeholder = identifier;
    }
}
