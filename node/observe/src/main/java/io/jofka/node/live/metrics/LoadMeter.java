package io.jofka.node.live.metrics;

import com.sun.management.OperatingSystemMXBean;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.ReplicaDescriptions.LogDirectory;
import io.jofka.node.common.Clock;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.live.proto.Load;
import io.jofka.node.live.proto.Quorum;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/** Measures the load of this node once a second. Called by one thread. */
public final class LoadMeter {
    private final TrafficMeter traffic;
    private final ReplicaDescriptions replicas;
    private final QuorumAdmin quorum;
    private final IntSupplier clients;
    private final Clock clock;
    private long lastNanos;
    private long lastCpuNanos;
    private int processors;
    private int samples;

    /** Loaded with the first sample, so that it does not delay the start. */
    private static final class Machine {
        private static final OperatingSystemMXBean SYSTEM =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    }

    /** Number of samples for which the number of processors is kept: finding it out takes longer than all else. */
    private static final int PROCESSORS_KEPT = 60;

    /** @param clients returns the number of open client connections */
    public LoadMeter(
            TrafficMeter traffic, ReplicaDescriptions replicas, QuorumAdmin quorum, IntSupplier clients, Clock clock) {
        this.traffic = traffic;
        this.replicas = replicas;
        this.quorum = quorum;
        this.clients = clients;
        this.clock = clock;
        this.lastNanos = clock.nanos();
    }

    public Load measure() {
        long now = clock.nanos();
        double seconds = Math.max(1, now - lastNanos) / (double) TimeUnit.SECONDS.toNanos(1);
        lastNanos = now;
        Runtime runtime = Runtime.getRuntime();
        long total = 0;
        long usable = 0;
        for (LogDirectory directory : replicas.directories()) {
            total += directory.totalBytes();
            usable += directory.usableBytes();
        }
        return Load.newBuilder()
                .setProducedRecords(perSecond(traffic.producedRecords, seconds))
                .setProducedBytes(perSecond(traffic.producedBytes, seconds))
                .setFetchedRecords(perSecond(traffic.fetchedRecords, seconds))
                .setFetchedBytes(perSecond(traffic.fetchedBytes, seconds))
                .setFailedProduces(perSecond(traffic.failedProduces, seconds))
                .addAllLatencies(traffic.latencies.take())
                .setClients(clients.getAsInt())
                .setHeapUsed(runtime.totalMemory() - runtime.freeMemory())
                .setHeapMax(runtime.maxMemory())
                .setCpuPercent(cpuPercent(seconds))
                .setDiskUsed(total - usable)
                .setDiskTotal(total)
                .setQuorum(quorum())
                .build();
    }

    /** Share of all processors that the process has used since the last call. */
    private double cpuPercent(double seconds) {
        long cpuNanos = Machine.SYSTEM.getProcessCpuTime();
        if (samples % PROCESSORS_KEPT == 0) {
            processors = Runtime.getRuntime().availableProcessors();
        }
        double used = samples++ == 0 ? 0 : (cpuNanos - lastCpuNanos) / (double) TimeUnit.SECONDS.toNanos(1);
        lastCpuNanos = cpuNanos;
        return Math.clamp(100 * used / seconds / processors, 0, 100);
    }

    private static long perSecond(LongAdder adder, double seconds) {
        return Math.round(adder.sumThenReset() / seconds);
    }

    private Quorum quorum() {
        QuorumAdmin.RaftSummary pulse = quorum.raftSummary();
        return Quorum.newBuilder()
                .setTerm(pulse.term())
                .setRole(pulse.role())
                .setLeader(pulse.leader())
                .setVotedFor(pulse.votedFor())
                .setCommittedOffset(pulse.committedOffset())
                .setLogEndOffset(pulse.logEndOffset())
                .build();
    }
}
