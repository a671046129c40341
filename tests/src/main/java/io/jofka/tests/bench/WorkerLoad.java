package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.time.Duration;
import java.util.List;

/**
 * The workers of {@code tests/bench/peers/load.ts} on a server with queues.
 *
 * @param system selects their client
 */
record WorkerLoad(String name, String system, int port, long pid) {
    /** Adds the figures of a workload, and returns its rate, or zero if it has none. */
    double run(Figures figures, String workload) {
        String program =
                Folders.root().resolve("tests/bench/peers/target/load.js").toString();
        String output = Commands.run(
                        Duration.ofMinutes(10),
                        List.of("node", program, system, Integer.toString(port), Long.toString(pid), workload))
                .orFail();
        double rate = 0;
        for (String line : output.lines().toList()) {
            String[] fields = line.split("\t", -1);
            double value = Double.parseDouble(fields[1]);
            figures.add(name, fields[0], workload, value, fields[2]);
            rate = fields[0].equals("rate") ? value : rate;
        }
        return rate;
    }
}
