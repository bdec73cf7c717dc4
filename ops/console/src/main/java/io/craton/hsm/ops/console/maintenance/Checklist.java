package io.craton.hsm.ops.console.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** What a new cluster still lacks, from responses of the API. A response that is unavailable is a missing node. */
public record Checklist(JsonNode protection, JsonNode backups, JsonNode rules) {
    public static final int STEPS = 3;

    public boolean isKeyPlain() {
        return protection.path("method").asText().equals("file");
    }

    public boolean isKeyProtected() {
        return !isKeyPlain()
                && protection
                        .path("nodes")
                        .valueStream()
                        .noneMatch(node -> node.path("plainCopy").asBoolean());
    }

    public boolean hasSchedule() {
        return backups.at("/schedule/intervalSeconds").asLong() > 0;
    }

    public boolean hasBackupProblem() {
        return backups.path("schedule").has("problem");
    }

    /** The files may be on another node, so the latest attempt counts too. */
    public boolean hasBackups() {
        return hasSchedule()
                && !hasBackupProblem()
                && (backups.path("schedule").has("completed")
                        || backups.path("total").asInt() > 0);
    }

    public boolean hasSecondApprover() {
        return rules.path("secondApprover").asBoolean();
    }

    public long done() {
        return Stream.of(isKeyProtected(), hasBackups(), hasSecondApprover())
                .filter(it -> it)
                .count();
    }

    /** During an outage, the state is unknown, and the alerts matter more. */
    public boolean isShown() {
        return done() < STEPS && Stream.of(protection, backups, rules).noneMatch(JsonNode::isMissingNode);
    }
}
