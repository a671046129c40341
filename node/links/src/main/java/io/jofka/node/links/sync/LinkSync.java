package io.jofka.node.links.sync;

import io.jofka.node.common.PeriodicThread;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Copies topics, settings, offsets, ACLs and schemas of one link in rounds, and measures its lag. Only the online broker with the lowest id works. */
public final class LinkSync implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LinkSync.class.getName());

    /** How long offsets may wait for a transaction before that is an error. */
    private static final int QUIET_ROUNDS = 6;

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
    private final long periodMs;
    private volatile boolean closed;
    private volatile boolean isCommitting;
    private volatile List<String> errors = List.of();
    private volatile Figures figures = Figures.NONE;
    private long lagOffsets;
    private long promotedWrites;

    /** Waits until the copies have reached it. */
    private Optional<OffsetSnapshot> waiting = Optional.empty();

    public LinkSync(LinkContext context, String name, long periodMs) {
        this.context = context;
        this.name = name;
        this.progress = new Progress(context, name);
        this.schemas = new SchemaSync(context);
        this.periodMs = periodMs;
        this.thread = new PeriodicThread("jofka-link-sync-" + name, this::stepOrEnd);
    }

    public void start() {
        thread.start();
    }

    /** Thread-safe. */
    public List<String> errors() {
        return errors;
    }

    /** Whether it is committing offsets of groups. Thread-safe. */
    public boolean isCommitting() {
        return isCommitting;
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
        List<String> found;
        try {
            found = link.map(row -> context.sources().ask(row, source -> round(row, source)))
                    .orElse(List.of());
        } catch (SourceException | ProblemException e) {
            found = List.of(String.valueOf(e.getMessage()));
        }
        if (!found.isEmpty() && errors.isEmpty() && !closed) {
            LOG.log(System.Logger.Level.WARNING, "Link " + name + ": " + found.getFirst());
        }
        errors = found.stream().limit(Sentences.MAX_ITEMS).toList();
        figures = link.map(this::measure).orElse(Figures.NONE);
    }

    private boolean isResponsible() {
        return context.image().nodes().stream()
                .filter(node -> node.broker() && !node.fenced())
                .findFirst()
                .filter(node -> node.id() == context.platform().nodeId())
                .isPresent();
    }

    private List<String> round(LinkRow link, SourceAdmin admin) {
        List<String> aclErrors = new ArrayList<>();
        AclSync acls = new AclSync(context, link);
        // before the topics, which tell whether the source has lost its data
        Optional<SourceAdmin.Acls> sourceAcls =
                acls.isActive() && !link.getPaused() ? readAcls(admin, aclErrors) : Optional.empty();
        SourceView source = SourceView.read(context, link, admin);
        List<String> found = new ArrayList<>(link.getPaused() ? List.of() : new TopicSync(context, link, source).run());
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
                .filter(row -> row.getValue().getState() == LinkedTopicRow.State.PROMOTED)
                .flatMap(row -> source.writtenSince(row.getKey(), row.getValue()).stream())
                .reduce(0L, Long::sum);
        if (link.getPaused()) {
            return found;
        }
        progress.observe(copies, source, local);
        progress.storeSkipped(NewTopics.plan(context, link, source).uncopied(source));
        try {
            if (!copies.isEmpty() && link.getGroupsCount() > 0) {
                found.addAll(copyOffsets(link, admin, source, copies));
            }
        } finally {
            progress.storeIfDue();
        }
        found.addAll(aclErrors);
        sourceAcls.filter(_ -> acls.isActive()).ifPresent(read -> found.addAll(acls.run(read)));
        if (link.getRegistry()) {
            found.addAll(copySchemas(link, admin));
        }
        progress.storeErrors(found);
        return found;
    }

    private List<String> copySchemas(LinkRow link, SourceAdmin admin) {
        try {
            return schemas.runIfDue(link, admin.registry()).errors();
        } catch (SourceException e) {
            // the next round reads the file of the connection again
            context.sources().disconnect(name);
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    /** ACLs that cannot be read do not hold up the rest. */
    private static Optional<SourceAdmin.Acls> readAcls(SourceAdmin admin, List<String> errors) {
        try {
            return Optional.of(admin.acls());
        } catch (SourceException e) {
            errors.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Commits the newest snapshot that the copies have reached. An older one is kept until they have, since they may never catch up with a new one. */
    private List<String> copyOffsets(LinkRow link, SourceAdmin admin, SourceView source, List<TopicCopy> copies) {
        Optional<OffsetSnapshot> newer = OffsetSnapshot.take(context, link, admin, source, copies);
        var local = context.offsetsOf(copies);
        Optional<OffsetSnapshot> older = waiting.filter(one -> one.appliesTo(copies)
                && newer.filter(later -> one.isOutdatedBy(later, local)).isEmpty());
        GroupSync groups = new GroupSync(context, link, copies, local);
        Optional<OffsetSnapshot> reached =
                newer.filter(one -> one.isReached(local)).or(() -> older.filter(one -> one.isReached(local)));
        waiting = reached.isEmpty() ? older.or(() -> newer) : newer.filter(one -> !one.isReached(local));
        List<String> found = new ArrayList<>(reached.map(one -> commit(groups, admin, one, GroupSync.Mode.FOLLOW))
                .or(() -> newer.map(one -> commit(groups, admin, one, GroupSync.Mode.START)))
                .orElse(List.of(OffsetSnapshot.NO_LEADER)));
        // the lag already shows a copy that is behind
        waiting.filter(one -> one.behind(local).isEmpty() && context.wallMs() - one.takenMs() > QUIET_ROUNDS * periodMs)
                .ifPresent(one -> found.addAll(one.obstacles(local)));
        return found;
    }

    /**
     * These offsets must not overwrite the newer ones of a promotion. This node announces the commit and then looks for a promotion; a
     * promotion announces itself and then asks the nodes. So at least one of them sees the other.
     */
    private List<String> commit(GroupSync groups, SourceAdmin admin, OffsetSnapshot snapshot, GroupSync.Mode mode) {
        isCommitting = true;
        try {
            if (LinkRows.isPromoting(context.table().latest(), name, context.wallMs())) {
                return List.of();
            }
            List<String> found = groups.run(snapshot.offsets(), mode, false).errors();
            found.addAll(groups.deleteObsolete(admin, snapshot.offsets(), mode));
            if (mode == GroupSync.Mode.FOLLOW) {
                progress.offsetsCopied(snapshot.takenMs());
            }
            return found;
        } finally {
            isCommitting = false;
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
