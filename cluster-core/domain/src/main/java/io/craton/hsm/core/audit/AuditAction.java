package io.craton.hsm.core.audit;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The action in an audit record: the name of an operation, and its details. It never contains a secret. Of attributes,
 * it contains only flags, labels and IDs.
 *
 * @param name the PKCS#11 name if there is one, for example {@code Sign}
 * @param approved whether it is an approved service if it succeeds (FIPS 140-3 IG 2.4.C)
 */
public record AuditAction(String name, List<Detail> details, boolean approved) {
    /**
     * @param value a number, a boolean, a handle, or any object with a meaningful {@code toString}, which is called
     *     only when the record is written
     */
    public record Detail(String name, Object value) {
        /** Whether the record has only the start of the value. */
        public boolean isCut() {
            return value instanceof Handles it
                    ? it.objects().size() > Handles.MAX_LISTED
                    : JsonText.isCut(value.toString());
        }
    }

    /**
     * The value of a detail that lists several objects. The record has the first {@link #MAX_LISTED} handles, separated
     * by spaces, and the number of all in {@code NAME_count} if there are more.
     */
    public record Handles(List<ObjectHandle> objects) {
        /** As many as one change of a state covers. They take at most 5.4 kB. */
        public static final int MAX_LISTED = 256;

        public Handles {
            objects = List.copyOf(objects);
        }

        public List<ObjectHandle> listed() {
            return objects.subList(0, Math.min(objects.size(), MAX_LISTED));
        }

        @Override
        public String toString() {
            return listed().stream()
                    .map(object -> Long.toUnsignedString(object.value()))
                    .collect(Collectors.joining(" "));
        }
    }

    public AuditAction {
        details = List.copyOf(details);
    }

    /** An operation that is not an approved service. */
    public static AuditAction of(String name, Detail... details) {
        return new AuditAction(name, List.of(details), false);
    }

    public static Detail detail(String name, Object value) {
        return new Detail(name, value);
    }

    public AuditAction with(List<Detail> more) {
        if (more.isEmpty()) {
            return this;
        }
        List<Detail> all = new ArrayList<>(details);
        all.addAll(more);
        return new AuditAction(name, all, approved);
    }

    public Optional<Object> value(String detailName) {
        return details.stream()
                .filter(it -> it.name().equals(detailName))
                .findFirst()
                .map(Detail::value);
    }

    public AuditAction asApproved(boolean isApproved) {
        return new AuditAction(name, details, isApproved);
    }

    /** Writes the member {@code operation} of a record or a step. */
    void writeTo(JsonText json, String result) {
        JsonText operation = json.object("operation");
        JsonText about = operation.object(name);
        writeDetails(about);
        about.put("fips_approved", approved && result.equals(AuditEntry.SUCCESS))
                .end();
        operation.end();
    }

    private void writeDetails(JsonText json) {
        for (Detail detail : details) {
            switch (detail.value()) {
                case Long number -> json.put(detail.name(), number);
                case Integer number -> json.put(detail.name(), number);
                case Boolean truth -> json.put(detail.name(), truth);
                // Written as a string, because JSON readers may not preserve 64 bits.
                case ObjectHandle object -> json.put(detail.name(), Long.toUnsignedString(object.value()));
                case Handles handles -> {
                    json.putDigits(detail.name(), handles.toString());
                    if (detail.isCut()) {
                        json.put(detail.name() + "_count", handles.objects().size());
                    }
                }
                case Object text -> json.put(detail.name(), text.toString());
            }
        }
    }
}
