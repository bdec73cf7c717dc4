package io.craton.hsm.kms.vault.kv;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.vault.Reply;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/** Converts between the value of a secret and the JSON object that KV clients see. */
final class SecretData {
    private SecretData() {}

    static Octets encode(ObjectNode data) {
        return Octets.wrap(Json.write(data));
    }

    /** Another interface may have stored any bytes. They appear as {@code value}, or as {@code value_base64}. */
    static ObjectNode decode(Octets value) {
        byte[] bytes = value.toByteArray();
        try {
            return Json.readObject(bytes).orElseGet(() -> wrapped(bytes));
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private static ObjectNode wrapped(byte[] bytes) {
        try {
            CharSequence text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return Reply.object().put("value", text.toString());
        } catch (CharacterCodingException _) {
            return Reply.object().put("value_base64", Base64.getEncoder().encodeToString(bytes));
        }
    }

    /** Applies a merge patch (RFC 7386) to {@code target}, and returns that. */
    static ObjectNode merge(ObjectNode target, JsonNode patch) {
        patch.forEachEntry((name, value) -> {
            if (value.isNull()) {
                target.remove(name);
            } else if (value.isObject()) {
                target.set(name, merge(target.get(name) instanceof ObjectNode old ? old : Reply.object(), value));
            } else {
                target.set(name, value);
            }
        });
        return target;
    }

    /**
     * The names of the members, with null in place of every value.
     *
     * @param depth the number of levels; 0 for all
     */
    static ObjectNode subkeys(JsonNode data, int depth) {
        ObjectNode names = Reply.object();
        data.forEachEntry((name, value) -> names.set(
                name,
                value.isObject() && !value.isEmpty() && depth != 1 ? subkeys(value, Math.max(0, depth - 1)) : null));
        return names;
    }
}
