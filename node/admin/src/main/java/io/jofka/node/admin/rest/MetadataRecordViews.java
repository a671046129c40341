package io.jofka.node.admin.rest;

import io.jofka.api.model.MetadataRecord;
import io.jofka.node.controller.MetadataHistory;
import io.jofka.node.metadata.MetadataRecord.Acl;
import io.jofka.node.metadata.MetadataRecord.Cluster;
import io.jofka.node.metadata.MetadataRecord.Feature;
import io.jofka.node.metadata.MetadataRecord.NodeChange;
import io.jofka.node.metadata.MetadataRecord.NodeConfig;
import io.jofka.node.metadata.MetadataRecord.NodeRegistered;
import io.jofka.node.metadata.MetadataRecord.Partition;
import io.jofka.node.metadata.MetadataRecord.PartitionChange;
import io.jofka.node.metadata.MetadataRecord.ProducerIdBlock;
import io.jofka.node.metadata.MetadataRecord.Quota;
import io.jofka.node.metadata.MetadataRecord.RemoveAcl;
import io.jofka.node.metadata.MetadataRecord.RemoveNode;
import io.jofka.node.metadata.MetadataRecord.RemoveTopic;
import io.jofka.node.metadata.MetadataRecord.RemoveUserCredential;
import io.jofka.node.metadata.MetadataRecord.SessionKey;
import io.jofka.node.metadata.MetadataRecord.TableChange;
import io.jofka.node.metadata.MetadataRecord.Topic;
import io.jofka.node.metadata.MetadataRecord.TopicConfig;
import io.jofka.node.metadata.MetadataRecord.UserCredential;
import io.jofka.node.metadata.MetadataRecord.UserSeed;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts records of the metadata log to their API representation: type, description and values. */
final class MetadataRecordViews {
    private MetadataRecordViews() {}

    /** The type name of the record. */
    static String type(MetadataHistory.Entry entry) {
        return switch (entry.metadata()) {
            case Topic _ -> "topic";
            case RemoveTopic _ -> "removeTopic";
            case Partition _ -> "partition";
            case PartitionChange _ -> "partitionChange";
            case NodeRegistered _ -> "nodeRegistered";
            case NodeChange _ -> "nodeChange";
            case RemoveNode _ -> "removeNode";
            case TopicConfig _ -> "topicConfig";
            case NodeConfig _ -> "nodeConfig";
            case ProducerIdBlock _ -> "producerIdBlock";
            case Cluster _ -> "cluster";
            case Feature _ -> "feature";
            case UserCredential _ -> "userCredential";
            case RemoveUserCredential _ -> "removeUserCredential";
            case UserSeed _ -> "userSeed";
            case Acl _ -> "acl";
            case RemoveAcl _ -> "removeAcl";
            case Quota _ -> "quota";
            case SessionKey _ -> "sessionKey";
            case TableChange _ -> "tableChange";
        };
    }

    static MetadataRecord of(MetadataHistory.Entry entry) {
        Map<String, Object> details = new TreeMap<>();
        if (!entry.topic().isEmpty()) {
            details.put("topic", entry.topic());
        }
        String description = describe(entry, details);
        return new MetadataRecord(entry.index(), entry.term(), type(entry), description, details);
    }

    private static String describe(MetadataHistory.Entry entry, Map<String, Object> details) {
        String topic = "Topic " + entry.topic();
        return switch (entry.metadata()) {
            case Topic created -> {
                details.put("id", created.id().toString());
                yield topic + " was created";
            }
            case RemoveTopic removed -> {
                details.put("id", removed.id().toString());
                yield topic + " was deleted";
            }
            case Partition added -> partition(entry.topic(), added.partition(), details);
            case PartitionChange change -> change(entry.topic(), change, details);
            case NodeRegistered registered -> registered(registered.node(), details);
            case NodeChange change -> {
                details.put("node", change.id());
                details.put("fenced", change.fenced());
                details.put("draining", change.draining());
                details.put("decommissioning", change.decommissioning());
                yield "Node " + change.id() + (change.fenced() ? " is fenced" : " is online");
            }
            case RemoveNode removed -> {
                details.put("node", removed.id());
                yield "Node " + removed.id() + " was removed";
            }
            case TopicConfig config ->
                "Configuration of topic " + entry.topic() + " changed: " + settings(config.entries(), details);
            case NodeConfig config -> {
                NamedConfigs.Owner owner = NamedConfigs.owner(config.node());
                details.put(owner.type(), owner.name().isEmpty() ? "default" : owner.name());
                yield "Configuration of " + owner + " changed: " + settings(config.entries(), details);
            }
            case ProducerIdBlock block -> {
                details.put("node", block.node());
                details.put("first", block.first());
                details.put("next", block.next());
                yield "Node " + block.node() + " allocates producer ids from " + block.first();
            }
            case TableChange change -> { // rows may be secrets
                details.put("table", change.table());
                details.put("revision", change.revision());
                yield "Table " + change.table() + " has revision " + change.revision();
            }
            case Cluster cluster -> {
                details.put("clusterId", cluster.clusterId());
                yield "The cluster id is " + cluster.clusterId();
            }
            case Feature feature -> {
                details.put("name", feature.name());
                details.put("level", feature.level());
                yield "Feature " + feature.name() + " is at level " + feature.level();
            }
            case UserCredential _, RemoveUserCredential _, UserSeed _, Acl _, RemoveAcl _, Quota _, SessionKey _ ->
                AccessRecordViews.describe(entry.metadata(), details);
        };
    }

    private static String partition(String topic, PartitionImage partition, Map<String, Object> details) {
        details.put("partition", partition.partition());
        details.put("replicas", partition.replicas().toString());
        details.put("leader", partition.leader());
        return "Partition " + partition.partition() + " of topic " + topic + ": replicas " + partition.replicas()
                + ", leader " + partition.leader();
    }

    private static String change(String topic, PartitionChange change, Map<String, Object> details) {
        details.put("partition", change.partition());
        StringBuilder what = new StringBuilder();
        change.leader().ifPresent(leader -> {
            details.put("leader", leader);
            what.append(leader < 0 ? ", no leader" : ", leader " + leader);
        });
        lists(change).forEach((name, nodes) -> {
            details.put(name, nodes);
            what.append(", ").append(name).append(' ').append(nodes);
        });
        return "Partition " + change.partition() + " of topic " + topic + ": "
                + (what.isEmpty() ? "changed" : what.substring(2));
    }

    private static Map<String, String> lists(PartitionChange change) {
        Map<String, String> lists = new TreeMap<>();
        change.isr().ifPresent(nodes -> lists.put("isr", nodes.toString()));
        change.eligible().ifPresent(nodes -> lists.put("eligible", nodes.toString()));
        change.replicas().ifPresent(nodes -> lists.put("replicas", nodes.toString()));
        change.adding().ifPresent(nodes -> lists.put("adding", nodes.toString()));
        change.removing().ifPresent(nodes -> lists.put("removing", nodes.toString()));
        return lists;
    }

    private static String registered(NodeImage node, Map<String, Object> details) {
        details.put("node", node.id());
        details.put("incarnation", node.incarnation().toString());
        details.put("broker", node.broker());
        details.put("controller", node.controller());
        return "Node " + node.id() + " registered";
    }

    private static String settings(Map<String, Optional<String>> entries, Map<String, Object> details) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(entries).forEach((key, value) -> {
            details.put(key, value.orElse(""));
            text.append(text.isEmpty() ? "" : ", ")
                    .append(key)
                    .append(value.map(set -> "=" + set).orElse(" reset to its default"));
        });
        return text.toString();
    }
}
