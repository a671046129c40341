package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.DamageReport;
import io.jofka.api.model.DamagedOffsets;
import io.jofka.api.model.ReplicaDamage;
import java.util.List;
import java.util.stream.Stream;

/** Prints the damage in replicas. */
record DamageTable(Output out) {
    private record Row(int partition, int node, String offsets, String state, String detail) {}

    void show(List<DamageReport> reports) {
        if (out.json()) {
            out.json(reports);
            return;
        }
        out.list(
                reports.stream()
                        .flatMap(report ->
                                report.replicas().stream().flatMap(replica -> rows(report.partition(), replica)))
                        .toList(),
                number("PARTITION", Row::partition),
                number("NODE", Row::node),
                text("STATE", Row::state),
                text("OFFSETS", Row::offsets),
                text("DETAIL", Row::detail));
    }

    void showRepair(DamageReport report, boolean acceptedLoss) {
        if (out.json()) {
            out.json(report);
            return;
        }
        if (!acceptedLoss) {
            out.printMessage(
                    "The replicas are being checked. Damage that is found is repaired from the other replicas.");
        } else if (report.givenUp().isEmpty()) {
            out.printMessage(
                    "No records were given up. To look for damage that no read has met, run the command without --accept-loss.");
        }
        report.givenUp()
                .forEach(lost -> out.printMessage(
                        "Gave up the records at offsets " + offsets(lost) + ": " + lost.cause() + "."));
        if (!report.givenUp().isEmpty() && report.topic().equals("__consumer_offsets")) {
            out.printMessage(
                    "Groups may have lost commits. If the members of a group do not start, set its offsets with 'jofka group reset'.");
        }
        show(List.of(report));
    }

    private static Stream<Row> rows(int partition, ReplicaDamage replica) {
        String error = replica.error();
        if (error != null) {
            return Stream.of(new Row(partition, replica.node(), "", "unknown", error));
        }
        return replica.damaged().isEmpty()
                ? Stream.of(new Row(
                        partition, replica.node(), "", replica.scrubbing() ? "checking" : "no damage found", ""))
                : replica.damaged().stream()
                        .map(range -> new Row(
                                partition,
                                replica.node(),
                                offsets(range),
                                range.lost() ? "lost" : "damaged",
                                range.file() + ": " + range.cause()));
    }

    private static String offsets(DamagedOffsets range) {
        return range.startOffset() + " to " + (range.endOffset() - 1);
    }
}
