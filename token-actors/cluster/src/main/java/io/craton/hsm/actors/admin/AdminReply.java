package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.view.SessionIndicator;
import io.craton.hsm.core.fault.Fault;
import java.util.List;

/** A reply from an admin actor. */
public sealed interface AdminReply extends ClusterMessage {
    record Described(NodeDescription description) implements AdminReply {}

    /** A reply to a command that has no result. */
    sealed interface Acknowledgement extends AdminReply {}

    record Done() implements Acknowledgement {}

    record Members(MembersAnswer answer) implements AdminReply {}

    record Refused(Fault fault) implements Acknowledgement {}

    record Indicators(List<SessionIndicator> sessions) implements AdminReply {}
}
