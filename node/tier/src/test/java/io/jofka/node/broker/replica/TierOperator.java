package io.jofka.node.broker.replica;

import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.DeleteTopics;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Changes settings, deletes records and forces elections. Each seed has its own selection of actions. */
final class TierOperator {
    private static final long MS = ReplicaWorld.MS;
    private static final int ADDRESS = 52;

    private enum Action {
        DELETE_RECORDS,
        CHANGE_RETENTION,
        TURN_OFF_AND_ON,
        PAUSE_UPLOADS,
        STORE_OUTAGE,
        HAND_OVER,
        MOVE,

        RESTORE
    }

    private final TierWorld tier;
    private final ReplicaWorld world;
    private final List<Action> actions = new ArrayList<>();
    private final Map<String, String> settings = new TreeMap<>();
    private boolean expiringAll;

    TierOperator(TierWorld tier) {
        this.tier = tier;
        this.world = tier.world;
        for (Action action : Action.values()) {
            if (action == Action.RESTORE || world.random.nextInt(5) < 2) {
                actions.add(action);
            }
        }
        settings.put("remote.log.delete.on.disable", "true");
        settings.put("segment.ms", any("40", "150", "400"));
        chooseRetention(world.random.nextInt(5) == 0);
        turnOnAfter(world.random.nextInt(5) == 0 ? world.random.nextInt(1_500) : 0);
        keepSettings();
        next();
        if (world.random.nextInt(5) == 0) {
            TierHistory first = tier.histories.getFirst();
            world.after(world.random.nextInt(400) * MS, () -> leaveBehind(first, anyReplica(first)));
        }
    }

    private String any(String... values) {
        return values[world.random.nextInt(values.length)];
    }

    private void chooseRetention(boolean limited) {
        settings.put("remote.log.copy.disable", "false");
        if (!expiringAll) {
            settings.put("retention.ms", limited ? any("-1", "500", "1200") : "-1");
        }
        settings.put("retention.bytes", limited ? any("-1", "500", "1500") : "-1");
        settings.put("local.retention.ms", any("1", "200", "-2"));
        settings.put("local.retention.bytes", any("1", "400", "-2"));
    }

    private void turnOnAfter(int ms) {
        settings.put("remote.storage.enable", Boolean.toString(ms == 0));
        world.after(ms * MS, () -> settings.put("remote.storage.enable", "true"));
    }

    /** Lets all records expire. */
    void expireAll() {
        expiringAll = true;
        settings.put("retention.ms", "1000");
        world.nodes.values().forEach(node -> node.wallOffsetMs = 7_200_000);
    }

    boolean areSettingsApplied() {
        return world.controller.image().topic(ReplicaController.TOPIC).stream()
                .allMatch(topic -> topic.configs().entrySet().containsAll(settings.entrySet()));
    }

    /** Commands can be lost, and earlier ones can arrive late. */
    private void keepSettings() {
        if (!areSettingsApplied()) {
            List<ConfigOp> ops = settings.entrySet().stream()
                    .map(one -> new ConfigOp(ConfigOp.Kind.SET, one.getKey(), one.getValue()))
                    .toList();
            world.controller.order(
                    new AlterConfigs(List.of(new ConfigChange(true, "t", ops, Optional.empty()))), _ -> {});
        }
        world.after(50 * MS, this::keepSettings);
    }

    /** Unless records are flushed, a restart of the last eligible replica leaves the election to the operator. */
    void electWhereNoneIsElectable() {
        for (TierHistory history : tier.histories) {
            PartitionImage state = history.state();
            if (!world.forced && state.isr().isEmpty() && state.eligible().isEmpty()) {
                state.replicas().stream()
                        .map(tier::node)
                        .max(Comparator.comparingLong(node -> node.logEnd(history.partition)))
                        .ifPresent(node -> elect(Election.UNCLEAN, history, node));
            }
        }
        world.after(1_000 * MS, this::electWhereNoneIsElectable);
    }

    void deleteTopic() {
        if (!tier.isDeleted()) {
            world.controller.order(
                    new DeleteTopics(List.of(
                            new MetadataCommand.TopicKey(Optional.of("t"), Optional.empty(), Optional.empty()))),
                    _ -> {});
            world.after(200 * MS, this::deleteTopic);
        }
    }

    private void next() {
        world.after((20 + world.random.nextInt(400)) * MS, () -> {
            if (!tier.isEnding() && !tier.isDeleted()) {
                act(
                        actions.get(world.random.nextInt(actions.size())),
                        tier.histories.get(world.random.nextInt(tier.histories.size())));
                next();
            }
        });
    }

    private void act(Action action, TierHistory history) {
        tier.trace(() -> action + " " + history.partition);
        switch (action) {
            case DELETE_RECORDS -> deleteRecords(history);
            case CHANGE_RETENTION -> chooseRetention(true);
            case TURN_OFF_AND_ON -> turnOnAfter(50 + world.random.nextInt(400));
            case PAUSE_UPLOADS -> {
                settings.putAll(Map.of(
                        "remote.log.copy.disable", "true", "local.retention.ms", "-2", "local.retention.bytes", "-2"));
                world.after(world.random.nextInt(400) * MS, () -> chooseRetention(false));
            }
            case STORE_OUTAGE -> tier.outage(world.random.nextInt(800) * MS);
            case HAND_OVER -> {
                if (!world.controller.hasUnnoticedLoss()) {
                    elect(Election.DESIGNATED, history, anyReplica(history));
                }
            }
            case MOVE -> {
                if (!world.controller.hasUnnoticedLoss()) {
                    world.controller.move(history.partition);
                }
            }

            case RESTORE -> tier.checkRestore(history);
        }
    }

    private ReplicaNode anyReplica(TierHistory history) {
        List<Integer> replicas = history.state().replicas();
        return tier.node(replicas.get(world.random.nextInt(replicas.size())));
    }

    private void elect(Election kind, TierHistory history, ReplicaNode node) {
        world.controller.order(new ElectLeaders(kind, List.of(history.id()), List.of(node.id)), _ -> {});
    }

    private void deleteRecords(TierHistory history) {
        long before = Math.min(history.log.end(), world.random.nextLong(history.log.end() + 10));
        tier.atLeader(ADDRESS, history, broker -> {
            tier.trace(() -> "node " + broker.node().id + " deletes below " + before + " in " + history.partition);
            history.deleting(before);
            var _ = broker.offsets().deleteRecords(history.id(), before).thenAccept(outcome -> {
                tier.trace(() -> "deletion below " + before + ": " + outcome);
                if (outcome instanceof Outcome.Ok<Long>) {
                    history.deleted(before);
                    tier.reachedIf(before > 0 && before < history.remoteEnd(), TierPath.REMOTE_RECORDS_DELETED);
                }
            });
        });
    }

    /** Isolates a replica, which may diverge, and stops it. Later stops all others, and elects it. */
    private void leaveBehind(TierHistory history, ReplicaNode behind) {
        if (world.controller.hasUnnoticedLoss()) {
            return;
        }

        world.isolate(behind.id);
        world.after(world.random.nextInt(400) * MS, () -> stop(behind, 1_000));
        world.after((500 + world.random.nextInt(400)) * MS, () -> {
            world.healLinks();
            behind.restart();
            if (!history.state().isElectable(behind.id)) {
                world.nodes.values().stream()
                        .filter(node -> history.state().isElectable(node.id))
                        .forEach(node -> stop(node, 600));
                forceElection(history, behind);
            }
        });
    }

    private void stop(ReplicaNode node, int ms) {
        if (node.isUp() && !tier.isEnding() && !world.controller.hasUnnoticedLoss()) {
            node.kill();
            world.after(ms * MS, node::restart);
        }
    }

    private void forceElection(TierHistory history, ReplicaNode node) {
        if (!tier.isEnding() && !history.hadUncleanElection()) {
            if (history.state().leader() < 0 && !world.controller.hasUnnoticedLoss()) {
                elect(Election.UNCLEAN, history, node);
            }
            world.after(40 * MS, () -> forceElection(history, node));
        }
    }
}
