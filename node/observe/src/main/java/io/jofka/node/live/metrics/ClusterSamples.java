package io.jofka.node.live.metrics;

import com.fasterxml.jackson.core.JsonGenerator;
import io.jofka.node.live.feed.LiveJson;
import io.jofka.node.live.proto.Load;
import io.jofka.node.live.proto.Quorum;
import io.jofka.node.live.proto.RecordFlow;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Writes samples of the cluster in the format of the REST API. */
public final class ClusterSamples {
    /** Quantile of a sample without produce requests. */
    private static final double NOTHING = -1;

    private ClusterSamples() {}

    /**
     * @param loads of the nodes that answer; empty for a node that has not reported its load yet
     * @param controller -1 for none
     */
    public static byte[] metrics(
            long atMs, ClusterImage image, PartitionHealth health, Map<Integer, Optional<Load>> loads, int controller) {
        return LiveJson.object(out -> {
            out.writeStringField("at", Instant.ofEpochMilli(atMs).toString());
            out.writeNumberField("partitions", health.partitions());
            out.writeNumberField("underReplicated", health.underReplicated());
            out.writeNumberField("offline", health.offline());
            if (controller >= 0) {
                out.writeNumberField("controller", controller);
            }
            load(
                    out,
                    "total",
                    total(loads.values().stream().flatMap(Optional::stream).toList()));
            out.writeArrayFieldStart("nodes");
            for (NodeImage node : image.nodes()) {
                out.writeStartObject();
                out.writeNumberField("node", node.id());
                out.writeBooleanField("answers", loads.containsKey(node.id()));
                out.writeBooleanField("fenced", node.fenced());
                out.writeNumberField("leaders", health.leaders().getOrDefault(node.id(), 0));
                Optional<Load> load = loads.getOrDefault(node.id(), Optional.empty());
                if (load.isPresent()) {
                    load(out, "load", load.get());
                    quorum(out, load.get().getQuorum());
                    long total = load.get().getDiskTotal();
                    DiskState disk = DiskState.of((double) (total - load.get().getDiskUsed()), (double) total);
                    out.writeStringField("disk", disk.name().toLowerCase(Locale.ROOT));
                }
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    private static void quorum(JsonGenerator out, Quorum quorum) throws IOException {
        out.writeObjectFieldStart("raft");
        out.writeNumberField("term", quorum.getTerm());
        out.writeStringField("role", quorum.getRole());
        if (quorum.getLeader() >= 0) {
            out.writeNumberField("leader", quorum.getLeader());
        }
        if (quorum.getVotedFor() >= 0) {
            out.writeNumberField("votedFor", quorum.getVotedFor());
        }
        out.writeNumberField("committedOffset", quorum.getCommittedOffset());
        out.writeNumberField("logEndOffset", quorum.getLogEndOffset());
        out.writeEndObject();
    }

    private static void load(JsonGenerator out, String name, Load load) throws IOException {
        out.writeObjectFieldStart(name);
        out.writeNumberField("producedRecords", load.getProducedRecords());
        out.writeNumberField("producedBytes", load.getProducedBytes());
        out.writeNumberField("fetchedRecords", load.getFetchedRecords());
        out.writeNumberField("fetchedBytes", load.getFetchedBytes());
        out.writeNumberField("failedProduces", load.getFailedProduces());
        quantile(out, "produceP50Ms", LatencyHistogram.quantileMs(load.getLatenciesList(), 0.5));
        quantile(out, "produceP99Ms", LatencyHistogram.quantileMs(load.getLatenciesList(), 0.99));
        out.writeNumberField("clients", load.getClients());
        out.writeNumberField("heapUsedBytes", load.getHeapUsed());
        out.writeNumberField("heapMaxBytes", load.getHeapMax());
        out.writeNumberField("cpuPercent", Math.round(load.getCpuPercent() * 10) / 10.0);
        out.writeNumberField("diskUsedBytes", load.getDiskUsed());
        out.writeNumberField("diskTotalBytes", load.getDiskTotal());
        out.writeEndObject();
    }

    private static void quantile(JsonGenerator out, String name, double ms) throws IOException {
        if (ms > NOTHING) {
            out.writeNumberField(name, ms);
        }
    }

    private static Load total(Collection<Load> loads) {
        Load.Builder sum = Load.newBuilder();
        List<Integer> latencies = List.of();
        for (Load load : loads) {
            latencies = LatencyHistogram.sum(latencies, load.getLatenciesList());
            sum.setProducedRecords(sum.getProducedRecords() + load.getProducedRecords())
                    .setProducedBytes(sum.getProducedBytes() + load.getProducedBytes())
                    .setFetchedRecords(sum.getFetchedRecords() + load.getFetchedRecords())
                    .setFetchedBytes(sum.getFetchedBytes() + load.getFetchedBytes())
                    .setFailedProduces(sum.getFailedProduces() + load.getFailedProduces())
                    .setClients(sum.getClients() + load.getClients())
                    .setHeapUsed(sum.getHeapUsed() + load.getHeapUsed())
                    .setHeapMax(sum.getHeapMax() + load.getHeapMax())
                    .setCpuPercent(sum.getCpuPercent() + load.getCpuPercent() / loads.size())
                    .setDiskUsed(sum.getDiskUsed() + load.getDiskUsed())
                    .setDiskTotal(sum.getDiskTotal() + load.getDiskTotal());
        }
        return sum.addAllLatencies(latencies).build();
    }

    /** @param groupOf returns the group of a client id; empty if unknown */
    public static byte[] flow(long atMs, List<RecordFlow> moved, UnaryOperator<String> groupOf) {
        return LiveJson.object(out -> {
            out.writeStringField("at", Instant.ofEpochMilli(atMs).toString());
            out.writeArrayFieldStart("counts");
            long leftOut = 0;
            for (RecordFlow one : moved) {
                if (one.getKind().equals(FlowAggregator.LEFT_OUT)) {
                    leftOut += one.getRecords();
                } else {
                    count(out, one, one.getGroup().isEmpty() ? groupOf.apply(one.getClient()) : one.getGroup());
                }
            }
            out.writeEndArray();
            if (leftOut > 0) {
                out.writeNumberField("leftOut", leftOut);
            }
        });
    }

    private static void count(JsonGenerator out, RecordFlow moved, String group) throws IOException {
        out.writeStartObject();
        out.writeStringField("kind", moved.getKind());
        out.writeNumberField("node", moved.getNode());
        if (moved.getPeer() >= 0) {
            out.writeNumberField("peer", moved.getPeer());
        }
        out.writeStringField("topic", moved.getTopic());
        if (!moved.getClient().isEmpty()) {
            out.writeStringField("client", moved.getClient());
        }
        if (!group.isEmpty()) {
            out.writeStringField("group", group);
        }
        out.writeNumberField("records", moved.getRecords());
        out.writeNumberField("sizeBytes", moved.getBytes());
        out.writeEndObject();
    }
}
