package io.craton.hsm.kms.restriction;

import com.esotericsoftware.kryo.io.Output;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.kms.KmsFixture;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The calls of the key service that the admin API makes for an operator who has opened the token. */
final class OperatorKeys implements KeyClient {
    private final KmsFixture fixture;
    private final LoggedInSession session;

    OperatorKeys(KmsFixture fixture, String name) {
        this.fixture = fixture;
        this.session = new LoggedInSession(fixture, new Peer.Operator(name), Principal.operator(name));
    }

    static <T> T answer(Supplier<T> call) {
        try {
            return call.get();
        } catch (Refusal refusal) {
            if (refusal.kind() == ProblemKind.UNAVAILABLE) {
                throw refusal;
            }
            throw new Refused(refusal.toString());
        }
    }

    private KeyService keys() {
        return new KeyService(fixture.node().service(), fixture.access().time(), session);
    }

    /** Calls the key service with this version selected. */
    <T> T on(String name, int version, BiFunction<KeyService, Key, T> call) {
        return answer(() -> {
            Key key = keys().lookUp(KeySelector.name(name)).orElseGet(() -> keys().find(KeySelector.secret(name)));
            Key.Version chosen = version == CURRENT
                    ? key.current()
                    : key.version(version).orElseThrow(() -> new Refused("no version " + version));
            return call.apply(keys(), key.selecting(chosen));
        });
    }

    /** KMIP and PKCS#11 clients keep the identifiers of objects. Tests get them here, whatever the restrictions. */
    Key.Version version(String name, int version) {
        return on(name, version, (_, key) -> key.selectedVersion());
    }

    String uniqueId(Key.Part part) {
        Attributes object = answer(() -> keys().object(part.handle())).attributes();
        return new String(object.bytes(AttributeType.UNIQUE_ID).orElseThrow().toByteArray(), StandardCharsets.UTF_8);
    }

    void setState(String name, int version, KeyState state) {
        on(name, version, (keys, key) -> keys.states().set(key, state, "test"));
    }

    void setDisabled(String name, boolean isDisabled) {
        on(name, CURRENT, (keys, key) -> keys.states().setHold(key, KeyHold.OPERATOR, isDisabled));
    }

    void changeLimits(String name, int version, LimitChange change) {
        on(name, version, (keys, key) -> {
            keys.limits().apply(keys.object(key.selected()), change);
            return key;
        });
    }

    @Override
    public void create(String name) {
        generate(name, "aes-256", KeyProperties.DEFAULT);
    }

    void generate(String name, String type, KeyProperties properties) {
        answer(() -> keys().generate(name, KeySpec.named(type), properties));
    }

    /** Operators sign certificates and requests for them, and verify nothing. */
    @Override
    public Output sign(String name) {
        answer(() -> keys().operations().sign(name, DATA));
        return _ -> {
            throw new NotOffered();
        };
    }

    @Override
    public void export(String name) {
        new Pkcs11Keys(session, this).export(name);
    }

    @Override
    public void read(String name) {
        on(name, 1, (keys, key) -> keys.secrets().read(key.selectedVersion()));
    }

    @Override
    public void rename(String name, String newName) {
        on(name, CURRENT, (keys, key) -> keys.rename(key, newName));
    }

    @Override
    public void tag(String name, String tag, String value) {
        edit(name, new KeyEdit.SetTags(Map.of(tag, value), false));
    }

    @Override
    public void untag(String name, String tag) {
        edit(name, new KeyEdit.RemoveTags(List.of(tag)));
    }

    void edit(String name, KeyEdit edit) {
        on(name, CURRENT, (keys, key) -> keys.edit(key, List.of(edit)));
    }

    @Override
    public void rotate(String name) {
        on(name, CURRENT, (keys, key) -> keys.rotation().rotate(key, Overlap.of(Duration.ofDays(7)), Staging.NEVER));
    }

    @Override
    public void destroy(String name) {
        on(name, CURRENT, (keys, key) -> keys.destroy(key, true));
    }

    @Override
    public void destroyOldest(String name, int version) {
        on(name, version, (keys, key) -> keys.destroy(key, false));
    }
}
