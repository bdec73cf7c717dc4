package io.craton.hsm.kms.vault;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsResponse;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** The result of a Vault route, before it is put into the JSON envelope of a response. */
public record Reply(int status, Form form, @Nullable ObjectNode content) {
    /** Where the content stands in the response. */
    public enum Form {
        /** In the member {@code data} of Vault's envelope. */
        DATA,
        /** In {@code data}, and also at the top, where older clients look for it. */
        DATA_AND_TOP,
        /** In the member {@code auth} of the envelope. */
        AUTH,
        /** Without an envelope. */
        BARE
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static Reply of(ObjectNode data) {
        return of(200, data);
    }

    public static Reply of(int status, ObjectNode data) {
        return new Reply(status, Form.DATA, data);
    }

    public static Reply bare(int status, ObjectNode body) {
        return new Reply(status, Form.BARE, body);
    }

    public static Reply repeatedAtTop(ObjectNode data) {
        return new Reply(200, Form.DATA_AND_TOP, data);
    }

    /**
     * The answer to a list request, or the page of it that OpenBao's parameters {@code after} and {@code limit} select.
     *
     * @param details by name; empty for a list that has only names
     */
    public static Reply keys(Parameters request, Collection<String> names, Map<String, ObjectNode> details) {
        int limit = request.number("limit", 0);
        // Vault orders names by their bytes.
        Octets after = Octets.utf8(request.text("after").orElse(""));
        List<String> page = names.stream()
                .map(name -> Map.entry(Octets.utf8(name), name))
                .filter(it -> it.getKey().compareTo(after) > 0)
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .limit(limit > 0 ? limit : names.size())
                .toList();
        ObjectNode data = object();
        page.forEach(data.putArray("keys")::add);
        if (!details.isEmpty()) {
            page.forEach(name -> data.withObjectProperty("key_info").set(name, details.get(name)));
        }
        return page.isEmpty() ? notFound() : of(data);
    }

    public static Reply noContent() {
        return new Reply(204, Form.BARE, null);
    }

    /** The mount exists, and has nothing at this path. Clients recognise that by the empty list of errors. */
    public static Reply notFound() {
        ObjectNode body = object();
        body.putArray("errors");
        return new Reply(404, Form.BARE, body);
    }

    /** RFC 3339. */
    public static String time(Instant at) {
        return at.toString();
    }

    public KmsResponse response(String mountType, List<String> warnings) {
        if (form == Form.BARE && content != null) {
            // A client can choose the status of a health check, and these must have no body.
            return status == 204 || status == 205 || status == 304
                    ? KmsResponse.empty(status)
                    : KmsResponse.json(status, Json.write(content));
        }
        if (form == Form.BARE && warnings.isEmpty()) {
            return KmsResponse.empty(status);
        }
        ObjectNode body = object();
        if (form == Form.DATA_AND_TOP && content != null) {
            body.setAll(content);
        }
        // The ID only tells responses apart, so it need not be unpredictable.
        ThreadLocalRandom random = ThreadLocalRandom.current();
        body.put("request_id", new UUID(random.nextLong(), random.nextLong()).toString())
                .put("lease_id", "")
                .put("renewable", false)
                .put("lease_duration", 0)
                .putNull("wrap_info")
                .putNull("warnings")
                .put("mount_type", status < 300 ? mountType : "");
        body.set("data", form == Form.AUTH ? null : content);
        body.set("auth", form == Form.AUTH ? content : null);
        if (!warnings.isEmpty()) {
            warnings.forEach(body.putArray("warnings")::add);
        }
        return KmsResponse.json(status == 204 ? 200 : status, Json.write(body));
    }

    @Override
    public String toString() {
        return "a reply with the status " + status;
    }
}
