package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;

/** Some deleted keys and secrets of a token that an operator can bring back, in the order of their creation. */
public record DeletedPage(List<Entry> entries, ObjectHandle reached, boolean isLast) implements TokenPage {
    /**
     * One deletion.
     *
     * @param main describes the deletion, and its handle names it. It has no attributes if the token cannot read them.
     * @param name as applications have known it
     * @param objects how many were deleted with it, including itself
     */
    public record Entry(Key.Part main, String name, int objects, UserAndTime by, long eraseMillis) {
        /** The attributes that grants would see if it came back under this name. */
        public Attributes namedAs(String label) {
            return main.attributes().toBuilder()
                    .putText(AttributeType.LABEL, label)
                    .build();
        }
    }
}
