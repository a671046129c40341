package io.jofka.node.links.sync;

import io.jofka.api.model.Finding;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Optional;

/** Copies topics, settings, offsets, ACLs and schemas of one link in rounds, and measures its lag. Only the online broker with the lowest id works. */
public final class LinkSync implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LinkSync.class.getName());

    /**
     * The result of the last round; zero on the nodes that do not work.
     *
     * @param lagMs how long the copy that is furthest behind has lacked records, or offsets of groups
     * @param stoppedTopics also the selected topics without a copy
     * @param promotedWrites offsets that the source has got in promoted topics
     */
    public record Figures(long lagOffsets, long lagMs, long stoppedTopics, long promotedWrites) {
        static final Figures NONE = new Figures(0, 0, 0, 0);
    }

    private final LinkContext context;
    private final String name;
    private final PeriodicThread thread;
    private final Progress progress;
    private final SchemaSync schemas;
    private final OffsetRounds offsets;
    private final long periodMs;
    private volatile boolean closed;
    private volatile Report found = new Report();
    private volatile Figures figures = Figures.NONE;
    private long lagOffsets;
    private long promotedWrites;

    public LinkSync(LinkContext context, String name, long periodMs) {
        this.context = context;
        this.name = name;
        this.progress = new Progress(context, name);
        this.schemas = new SchemaSync(context);
        this.offsets = new OffsetRounds(context, progress, periodMs);
        this.periodMs = periodMs;
        this.thread = new PeriodicThread("jofka-link-sync-" + name, this::stepOrEnd);
    }

    public void start() {
        thread.start();
    }

    /** Of the last round. Thread-safe. */
    public List<Finding> findings() {
        return found.findings();
    }

    /** Whether it is committing offsets of groups. Thread-safe. */
    public boolean isCommitting() {
        return offsets.isCommitting();
    }

    /** Thread-safe. */
    public Figures figures() {
        return figures;
    }

    private long stepOrEnd() {
        if (closed) {
            thread.close();
            context.sources().disconnect(name);
        } else {
            step();
        }
        return periodMs;
    }

    private void step() {
        Optional<LinkRow> link = LinkRows.link(context.image(), name).filter(_ -> isResponsible());
        Report report;
        try {
            report = link.map(row -> context.sources().ask(row, source -> round(row, source)))
                    .orElseGet(Report::new);
        } catch (SourceException | ProblemException e) {
            report = Report.failure(e);
        }
        if (report.hasErrors() && !found.hasErrors() && !closed) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Link " + name + ": " + report.errors().getFirst());
        }
        found = report.shortened();
        figures = link.map(this::measure).orElse(Figures.NONE);
    }

    private boolean isResponsible() {
        return context.image().nodes().stream()
                .filter(node -> node.broker() && !node.fenced())
                .findFirst()
                .filter(node -> node.id() == context.platform().nodeId())
                .isPresent();
    }

    private Report round(LinkRow link, SourceAdmin admin) {
        Report report = new Report();
        boolean isCopying = !link.getPaused() && !link.getIsFinished();
        // before the topics, which tell whether the source has lost its data
        Optional<SourceAdmin.Acls> acls = link.getAcls() && isCopying ? readAcls(admin, report) : Optional.empty();
        SourceView source = SourceView.read(context, link, admin);
        if (isCopying) {
            report.add(new TopicSync(context, link, source).run());
        }
        List<TopicCopy> copies = LinkRows.copies(context.image(), name).stream()
                .filter(TopicCopy::isFollowing)
                .toList();
        var local = context.offsetsOf(copies);
        lagOffsets = copies.stream()
                .flatMap(copy -> source
                        .of(copy.name(), copy.row())
                        .flatMap(topic ->
                                source.lag(topic, copy.topic().partitions().size(), local))
                        .stream())
                .reduce(0L, Long::sum);
        promotedWrites = LinkRows.topics(context.image(), name).entrySet().stream()
                .filter(row -> row.getValue().getState() == LinkedTopicRow.State.PROMOTED
                        && !row.getValue().getIsRehearsal())
                .flatMap(row -> source.writtenSince(row.getKey(), row.getValue()).stream())
                .reduce(0L, Long::sum);
        if (link.getPaused()) {
            return report;
        }
        progress.observe(copies, source, local);
        progress.storeSkipped(NewTopics.plan(context, link, source).uncopied(source));
        try {
            if (!copies.isEmpty() && link.getGroupsCount() > 0) {
                report.add(offsets.run(link, admin, source, copies));
            }
        } finally {
            progress.storeIfDue();
        }
        // a promotion may have finished the link meanwhile
        LinkRow now = LinkTable.require(context.image(), name);
        acls.filter(_ -> !now.getIsFinished()).ifPresent(read -> report.add(AclSync.run(context, now, read, false)));
        if (now.getRegistry() && !now.getIsFinished()) {
            report.add(copySchemas(now, admin));
        }
        progress.storeFindings(report.shortened());
        return report;
    }

    private Report copySchemas(LinkRow link, SourceAdmin admin) {
        try {
            return schemas.runIfDue(link, admin.registry());
        } catch (SourceException e) {
            // the next round reads the file of the connection again
            context.sources().disconnect(name);
            return Report.failure(e);
        }
    }

    /** ACLs that cannot be read do not hold up the rest. */
    private static Optional<SourceAdmin.Acls> readAcls(SourceAdmin admin, Report report) {
        try {
            return Optional.of(admin.acls());
        } catch (SourceException e) {
            report.add(Report.failure(e));
            return Optional.empty();
        }
    }

    private Figures measure(LinkRow link) {
        ClusterImage image = context.image();
        ProgressRow stored = LinkRows.progress(image, name);
        List<TopicCopy> copies = LinkRows.copies(image, name);
        long offsetsMs = link.getGroupsCount() > 0 ? progress.offsetsMs(stored) : Long.MAX_VALUE;
        long lagMs = copies.stream()
                .filter(TopicCopy::isFollowing)
                .map(copy -> context.wallMs()
                        - Math.max(
                                copy.row().getSinceMs(), Math.min(offsetsMs, progress.completeUntilMs(copy, stored))))
                .reduce(0L, Math::max);
        return new Figures(
                lagOffsets,
                lagMs,
                copies.stream().filter(copy -> !copy.isFollowing()).count() + stored.getSkippedCount(),
                promotedWrites);
    }

    /** The thread disconnects and ends after its current round. */
    @Override
    public void close() {
        closed = true;
        thread.wake();
    }
}
