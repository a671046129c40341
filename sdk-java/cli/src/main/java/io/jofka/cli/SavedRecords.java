package io.jofka.cli;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Has a node write records as CSV or JSON, which it reads again for this.
 *
 * @param query of the format
 * @param columns those of CSV that the command names
 */
record SavedRecords(Main main, Nodes nodes, String query, boolean isCsv, List<String> columns) implements RecordOutput {
    /** They fit into the address of a request. */
    private static final int MAX_RANGES = 150;

    @Override
    public byte[] heading(String topic) {
        return isCsv ? get(topic, "&records=") : new byte[0];
    }

    @Override
    public byte[] bytes(List<ConsumerRecord<byte[], byte[]>> records) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        List<String> ranges = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= records.size(); next++) {
            ConsumerRecord<?, ?> last = records.get(next - 1);
            ConsumerRecord<?, ?> after =
                    next < records.size() && records.get(next).topic().equals(last.topic()) ? records.get(next) : null;
            if (after == null || after.partition() != last.partition() || after.offset() != last.offset() + 1) {
                ranges.add(last.partition() + ":" + records.get(first).offset() + "-" + last.offset());
                first = next;
            }
            if (after == null || ranges.size() == MAX_RANGES) {
                text.writeBytes(
                        get(last.topic(), (isCsv ? "&heading=false" : "") + "&records=" + String.join(",", ranges)));
                ranges.clear();
            }
        }
        return text.toByteArray();
    }

    private byte[] get(String topic, String more) {
        HttpResponse response = nodes.call(
                HttpRequest.get("/api/v1/topics/" + HttpRequest.encoded(topic) + "/records/file?" + query + more),
                problem -> problem.code().equals(Fault.INVALID_RECORD.name()));
        if (!response.isOk()) {
            throw new StoppedException(ExitCode.INPUT, response.problem().detail(), null);
        }
        response.header("Jofka-Missing-Columns").stream()
                .flatMap(indexes -> Stream.of(indexes.split(",", -1)))
                .forEach(index ->
                        main.note("some values have no member '" + columns.get(Integer.parseInt(index)) + "'"));
        return response.body();
    }

    @Override
    public void close() {
        nodes.close();
    }
}
