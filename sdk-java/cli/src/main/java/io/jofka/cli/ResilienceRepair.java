package io.jofka.cli;

import io.jofka.api.model.ReassignmentSpec;
import io.jofka.api.model.Resilience;
import io.jofka.api.model.ResilienceRisk;
import io.jofka.sdk.error.ProblemException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Carries out the repairs that a node names for topics, each once. It leaves those that need a decision, such as an
 * election that loses records or a change of the voters.
 */
final class ResilienceRepair {
    private static final Pattern REPLICATE = Pattern.compile("jofka topic replicate (\\S+) (\\d{1,4})");
    private static final Pattern SET =
            Pattern.compile("jofka config set --topic (\\S+) (min\\.insync\\.replicas)=(\\d+)");
    private static final String BALANCE = "jofka node balance";
    private static final int REPLICAS = 3;

    private final Main main;
    private final Set<String> tried = new HashSet<>();

    ResilienceRepair(Main main) {
        this.main = main;
    }

    private static List<String> steps(Resilience found, boolean canReplicate) {
        return found.risks().stream()
                .map(ResilienceRisk::command)
                .filter(Objects::nonNull)
                .filter(command -> canReplicate || !REPLICATE.matcher(command).find())
                .flatMap(command -> List.of(command.split(" && ", -1)).stream())
                .filter(step ->
                        REPLICATE.matcher(step).matches() || SET.matcher(step).matches() || step.equals(BALANCE))
                .toList();
    }

    static boolean applies(Resilience found) {
        return !steps(found, true).isEmpty();
    }

    /** Returns whether it has started a repair. A step that fails is reported, and the others continue. */
    boolean start(Resilience found) {
        boolean hasStarted = false;
        // brokers may still be starting, and a repair that waits for them must not have begun
        boolean canReplicate = applies(found)
                && AddedReplicas.online(new AddedReplicas(main).brokers()).size() >= REPLICAS;
        for (String step : steps(found, canReplicate)) {
            if (tried.add(step)) {
                try {
                    run(step);
                    main.note("done: " + step);
                    hasStarted = true;
                } catch (ProblemException | IllegalArgumentException e) {
                    main.note("failed: " + step + ": " + e.getMessage());
                }
            }
        }
        return hasStarted;
    }

    private void run(String step) {
        Matcher replicate = REPLICATE.matcher(step);
        Matcher set = SET.matcher(step);
        if (replicate.matches()) {
            new AddedReplicas(main).add(replicate.group(1), Integer.parseInt(replicate.group(2)), false);
        } else if (set.matches()) {
            main.admin().topics().updateConfigs(set.group(1), Map.of(set.group(2), set.group(3)));
        } else {
            main.admin().nodes().reassign(new ReassignmentSpec("balance", null, null, null, null));
        }
    }
}
