package io.jofka.node.controller.runtime;

import io.jofka.node.access.AclRule;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what commands of clients change, without secrets. */
final class AuditEntries {
    /** One item of a command; the answer to the command has a result for each, in the same order. */
    record Item(String operation, String resource, String details) {}

    /** One filter can delete all ACLs of the cluster. */
    private static final int MAX_ACLS = 100;

    private AuditEntries() {}

    /** @param image from before the change; it has the names of topics that the command deletes */
    static List<Item> of(MetadataCommand<?> command, ClusterImage image) {
        return switch (command) {
            case MetadataCommand.CreateTopics create ->
                each(
                        create.topics(),
                        topic -> new Item(
                                "createTopic",
                                "topic " + topic.name(),
                                "partitions=" + (topic.partitions() < 0 ? "default" : topic.partitions())
                                        + configs(topic.configs())));
            case MetadataCommand.DeleteTopics delete ->
                each(delete.topics(), key -> new Item("deleteTopic", "topic " + name(key, image), ""));
            case MetadataCommand.GrowTopics grow ->
                each(
                        grow.growths(),
                        growth -> new Item(
                                "createPartitions",
                                "topic " + growth.topic(),
                                "partitions=" + growth.totalPartitions()));
            case MetadataCommand.AlterConfigs alter ->
                each(alter.changes(), change -> new Item("alterConfigs", resource(change), ops(change)));
            case MetadataCommand.AlterUsers alter ->
                each(alter.changes(), change -> new Item("alterUser", "user " + change.user(), mechanisms(change)));
            case MetadataCommand.CreateAcls create ->
                each(create.acls(), acl -> new Item("createAcl", acl.toString(), ""));
            case MetadataCommand.DeleteAcls delete ->
                each(delete.filters(), filter -> deleted(image.access().acls().find(filter)));
            case MetadataCommand.AlterQuotas alter ->
                each(
                        alter.changes(),
                        change -> new Item("alterQuotas", change.entity().toString(), rates(change)));
            case MetadataCommand.DrainNode drain ->
                List.of(new Item(drain.draining() ? "drainNode" : "resumeNode", "node " + drain.id(), ""));
            case MetadataCommand.DecommissionNode node ->
                List.of(new Item("decommissionNode", "node " + node.id(), ""));
            case MetadataCommand.UnregisterNode node -> List.of(new Item("unregisterNode", "node " + node.id(), ""));
            case MetadataCommand.ElectLeaders elect ->
                each(
                        elect.partitions(),
                        partition -> new Item("electLeader", partition(partition, image), "election=" + elect.kind()));
            case MetadataCommand.MoveReplicas move -> each(move.moves(), one -> moved(one, image));
            case MetadataCommand.PinPartitions pin -> List.of(pinned(pin));
            case MetadataCommand.SetBalanceMode set -> List.of(new Item("setBalanceMode", "cluster", set.mode()));
            case MetadataCommand.RegisterNode _,
                    MetadataCommand.FenceNode _,
                    MetadataCommand.AlterIsr _,
                    MetadataCommand.TakeProducerIds _,
                    MetadataCommand.AddSessionKey _,
                    MetadataCommand.Restore _,
                    MetadataCommand.AdoptLogs _,
                    MetadataCommand.ChangeTable _,
                    MetadataCommand.CommitRemote _,
                    MetadataCommand.RaiseMetadataLevel _,
                    MetadataCommand.NameCluster _ -> List.of();
        };
    }

    private static Item moved(MetadataCommand.Move move, ClusterImage image) {
        return new Item(
                move.target().isPresent() ? "moveReplicas" : "cancelReassignment",
                partition(move.partition(), image),
                move.target().map(target -> "replicas=" + target).orElse(""));
    }

    private static Item pinned(MetadataCommand.PinPartitions pin) {
        return new Item(
                pin.pinned() ? "pinPartitions" : "releasePins",
                "topic " + pin.topic(),
                pin.partition().isPresent() ? "partition=" + pin.partition().getAsInt() : "");
    }

    private static Item deleted(List<AclRule> acls) {
        String some = acls.stream().limit(MAX_ACLS).map(AclRule::toString).collect(Collectors.joining("; "));
        return new Item("deleteAcls", some, acls.size() > MAX_ACLS ? "and " + (acls.size() - MAX_ACLS) + " more" : "");
    }

    private static <T> List<Item> each(List<T> items, java.util.function.Function<T, Item> toItem) {
        return items.stream().map(toItem).toList();
    }

    private static String configs(Map<String, String> configs) {
        return configs.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(config -> ", " + config.getKey() + "=" + config.getValue())
                .collect(Collectors.joining());
    }

    private static String name(TopicKey key, ClusterImage image) {
        return key.name()
                .or(() -> key.id().flatMap(image::topic).map(TopicImage::name))
                .orElseGet(() -> String.valueOf(key.id().orElse(null)));
    }

    private static String partition(TopicPartition partition, ClusterImage image) {
        return "partition "
                + image.topic(partition.topicId())
                        .map(TopicImage::name)
                        .orElseGet(() -> partition.topicId().toString())
                + "-" + partition.partition();
    }

    private static String resource(ConfigChange change) {
        return change.topic()
                ? "topic " + change.resource()
                : NamedConfigs.owner(change.resource()).toString();
    }

    private static String ops(ConfigChange change) {
        return change.ops().stream().map(AuditEntries::op).collect(Collectors.joining(", "));
    }

    private static String op(ConfigOp op) {
        return op.key()
                + switch (op.kind()) {
                    case SET -> "=" + op.value();
                    case APPEND -> "+=" + op.value();
                    case SUBTRACT -> "-=" + op.value();
                    case DELETE -> " reset";
                };
    }

    private static String mechanisms(UserChange change) {
        List<String> parts = new ArrayList<>();
        change.credentials().stream()
                .map(ScramCredential::mechanism)
                .forEach(mechanism -> parts.add(mechanism.text() + " set"));
        change.removed().forEach(mechanism -> parts.add(mechanism.text() + " removed"));
        return String.join(", ", parts);
    }

    private static String rates(QuotaChange change) {
        return change.rates().entrySet().stream()
                .flatMap(rate -> Stream.of(rate.getKey().text()
                        + (rate.getValue().isPresent() ? "=" + rate.getValue().getAsDouble() : " removed")))
                .collect(Collectors.joining(", "));
    }
}
