package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.core.Octets;

/** A reply from an {@link AgreedKeeper}. */
public sealed interface AgreedReply extends ClusterMessage {
    /** The largest state that fits in one message between nodes. */
    int MAX_STATE_BYTES = 900 * 1024;

    /** A reply that carries the state, or says why it cannot. */
    sealed interface ToRead extends AgreedReply {}

    /** A reply to {@link AgreedMessage.Append}. */
    sealed interface ToAppend extends AgreedReply {}

    /** The current state. Also the reply to an append with an outdated version. */
    record Current(long version, Octets state) implements ToRead, ToAppend {}

    /** The version in {@link AgreedMessage.ReadIfChanged} is current, or {@link AgreedMessage.FindChange} found nothing. */
    record Unchanged() implements AgreedReply {}

    /** The change is committed, by this request or an earlier one. */
    record Appended() implements ToAppend {}

    /** The change was computed from so old a version that the leader cannot tell whether it was committed. */
    record Forgotten() implements ToAppend {}

    /** The state has grown beyond {@link #MAX_STATE_BYTES}. */
    record TooLarge() implements ToRead, ToAppend {}

    /** The journal rejected the events, for example because it cannot serialize them. None of them is stored. */
    record Rejected() implements ToAppend {}
}
