package io.jofka.tests.contract;

import java.util.Set;

/** The only statuses from 500 on with which healthy nodes may respond. */
final class Unavailability {
    /** Deadlines from this one on are long enough for any machine. */
    static final int AMPLE_TIMEOUT_MS = 30_000;

    /** While a new partition gets its leader, and its coordinator loads. */
    private static final Set<String> PASSING =
            Set.of("LEADER_NOT_AVAILABLE", "COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS");

    /** While a role moves because a request has asked for it, or another node is slow. */
    private static final Set<String> PASSING_IN_CLUSTER =
            Set.of("NOT_LEADER", "NOT_COORDINATOR", "NOT_CONTROLLER", "NODE_SILENT");

    private Unavailability() {}

    /** Whether an answer is right for a moment. The same request must then get another one in the end. */
    static boolean passes(AnswerCheck.Answer answer, boolean inCluster) {
        // the REST Proxy's API has one code for all of them
        if (answer.json().path("error_code").asInt() == 50301) {
            return true;
        }
        return answer.status() == 503
                && answer.json().path("retriable").asBoolean()
                && (PASSING.contains(answer.code()) || (inCluster && PASSING_IN_CLUSTER.contains(answer.code())));
    }

    /** Whether the request itself is the reason for the answer. */
    static boolean isCausedBy(Call call, AnswerCheck.Answer answer) {
        String operation = call.operation().id();
        if (operation.equals("getStoppable")) {
            // its answer while replicas that earlier requests have moved are catching up
            return answer.status() == 503;
        }
        if (answer.status() != 501 && !answer.json().path("retriable").asBoolean()) {
            return false;
        }
        return switch (answer.status() + " " + answer.code()) {
            case "501 NOT_IMPLEMENTED" -> call.operation().planned();
            // the nodes have no supervisor
            case "501 FEATURE_OFF" -> operation.equals("disturbNode");
            case "503 METADATA_BEHIND" ->
                call.argument("Jofka-Min-Metadata-Index").isPresent();
            case "503 ELIGIBLE_LEADERS_NOT_AVAILABLE" -> operation.equals("electLeader");
            // a node that does not exist
            case "503 NODE_SILENT" -> operation.equals("addVoter");
            case "503 SEARCH_INCOMPLETE" -> operation.equals("readLatest");
            // members have reported tasks, and answer no question
            case "503 TASK_NOT_AVAILABLE" -> operation.equals("listStreamsRows");
            case "504 OUTCOME_UNKNOWN" -> hasShortTimeout(call);
            default -> false;
        };
    }

    private static boolean hasShortTimeout(Call call) {
        return call.argument("timeoutMs")
                .filter(text -> text.matches("[0-9]{1,9}") && Integer.parseInt(text) < AMPLE_TIMEOUT_MS)
                .isPresent();
    }
}
