package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The eden of a JVM with the serial collector, as jstat reports it. */
record EdenUsage(double collections, double capacityKiB, double usedKiB) {
    static EdenUsage of(long pid) {
        String jstat = Path.of(System.getProperty("java.home"), "bin", "jstat").toString();
        List<List<String>> rows = Commands.run(
                        Duration.ofMinutes(1), List.of(jstat, "-J-Duser.language=en", "-gc", Long.toString(pid)))
                .orFail()
                .lines()
                .map(line -> List.of(line.strip().split(" +")))
                .toList();
        ToDoubleFunction<String> column =
                name -> Double.parseDouble(rows.getLast().get(rows.getFirst().indexOf(name)));
        return new EdenUsage(column.applyAsDouble("YGC"), column.applyAsDouble("EC"), column.applyAsDouble("EU"));
    }

    /** Assumes that the eden has kept its size, and was full at each collection. */
    double allocatedBytesSince(EdenUsage before) {
        return 1_024 * ((collections - before.collections) * capacityKiB + usedKiB - before.usedKiB);
    }
}
