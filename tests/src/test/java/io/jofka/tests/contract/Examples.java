package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Lets every operation succeed once, without chance. Changes are listed here in the order in which they need each other;
 * reads need no entry unless they have special arguments. Bodies have ' for ".
 */
final class Examples {
    /** These need a second node. */
    static final Set<String> ONLY_IN_A_CLUSTER = Set.of(
            "transferLeadership",
            "electLeader",
            "decommissionNode",
            "getDecommission",
            "cancelReassignment",
            "getV3Reassignment",
            "disturbLink",
            "healLink");

    private static final String RECORDS = "{'records':[{'key':'k','value':{'a':1}}]}";
    private static final String OFFSETS = "'offsets':[{'topic':'box','partition':0,'offset':1}]";
    private static final String SCHEMA = "{'schema':'\\'int\\'','metadata':{'properties':{'owner':'ann'}}}";
    private static final String ACL =
            "'principal':'User:ann','resourceType':'topic','resourceName':'box','operation':'read'";
    private static final String REPORT =
            "{'tasks':0,'ownTasks':0,'steps':[],'arrows':[],'taskFigures':[],'answers':[]}";

    /** Nothing expires while the examples run. */
    private static final int LONG_MS = 600_000;

    private final ContractFuzz fuzz;
    private final int nodes;
    private final String webhook;

    /** The values of path parameters for which a request gives none. */
    private final Map<String, String> names = new HashMap<>();

    Examples(ContractFuzz fuzz, int nodes, String webhook) {
        this.fuzz = fuzz;
        this.nodes = nodes;
        this.webhook = webhook;
        names.putAll(
                arguments("topic=box partition=0 group=g-1 member=m-1 queue=q-1 node=1 user=ann transaction=billing"
                        + " subject=fuzz-1-value version=1 slug=internal table=counts resource=r name=n link=old"));
    }

    void run() {
        nodes();
        records();
        groups();
        queues();
        transactions();
        security();
        schemas();
        streams();
        proxy();
        links();
        names.put(
                "load",
                send("startDemoLoad", "", "{'recordsPerSecond':1,'partitions':1}")
                        .path("id")
                        .asText());
        fuzz.unservedReads().forEach(operation -> send(operation, "", ""));
        send("stopDemoLoad", "", "");
        deletions();
        lab();
    }

    /** Comes first, while a node can leave without moving replicas. */
    private void nodes() {
        String last = "node=" + nodes;
        send("drainNode", last, "");
        if (nodes > 1) {
            send("decommissionNode", last, "");
            send("getDecommission", last, "");
            // node 1 may have won the first election, and a node can take over only once it has caught up
            Await.until(ContractClient.DEADLINE, "node 1 takes the leadership over", () -> {
                fuzz.attempt(call("transferLeadership", "", "{'node':2}"));
                return fuzz.attempt(call("transferLeadership", "", "{'node':1}"))
                        .succeeded();
            });
        }
        send("resumeNode", last, "");
        send("updateNodeConfigs", "node=default", "{'configs':{'log.retention.ms':'604800000'}}");
        send("addVoter", "", "");
        send("removeVoter", "node=9", "");
        send("finishUpgrade", "", "");
        send("createRaftSnapshot", "", "");
        send("setBalanceMode", "", "{'mode':'propose'}");
    }

    private void records() {
        send("createTopic", "", "{'name':'box','partitions':2,'replicationFactor':" + nodes + "}");
        send("updateTopic", "", "{'partitions':3}");
        send("updateTopicConfigs", "", "{'configs':{'retention.ms':'86400000'}}");
        send("createProducer", "", "");
        send("producePartitionRecords", "", RECORDS);
        Call batches = call("produceBatches", "partition=1", "");
        byte[] stored = fuzz.expectSuccess(call("readBatches", "offset=0", "")).body();
        fuzz.expectSuccess(batches.withBody("application/vnd.jofka.record-batches", stored));
        // these choose their partitions, and batches of idempotent producers could not have been sent again
        send("produceRecords", "Idempotency-Key=first", RECORDS);
        send("produceBytes", "", "bytes");
        send("loadFile", "", "bytes");
        send("readLatest", "key=k timeoutMs=60000", "");
        send("encodeRecords", "", "{'records':[{'keyText':'k','valueJson':'1'}]}");
        send("decodeRecords", "", "{'records':[{'valueBase64':'AAAAAAEC'}]}");
        send("readTopic", "from=earliest", "");
        send("readPartition", "offset=0", "");
        send("fetchRecords", "", "{'positions':[{'topic':'box','partition':0,'offset':0}]}");
        send("createTopic", "", "{'name':'copies','partitions':1}");
        send("copyRecords", "", "{'target':'copies','records':[{'partition':0,'offset':0}]}");
        send("emptyTopic", "topic=copies", "");
        send("truncatePartition", "partition=1", "{'beforeOffset':1}");
        send("repairPartition", "", "{'scrub':true}");
        send("pinPartitions", "", "");
        send("releasePins", "", "");
        reassignments();
    }

    private void reassignments() {
        send("createTopic", "", "{'name':'moved','assignment':[{'partition':0,'replicas':[1]}]}");
        // with the throttle, these records take more than an hour to move
        for (int i = 0; i < 8 && nodes > 1; i++) {
            send("produceBytes", "topic=moved", "x".repeat(900_000));
        }
        send(
                "createReassignment",
                "",
                "{'moves':[{'topic':'moved','partition':0,'replicas':[" + nodes + "]}],'throttleBytesPerSecond':1024}");
        if (nodes > 1) {
            String cluster =
                    send("listV3Clusters", "", "").at("/data/0/cluster_id").asText();
            send("getV3Reassignment", "topic=moved cluster=" + cluster, "");
            send("cancelReassignment", "topic=moved", "");
            election();
        }
        send("deleteTopic", "topic=moved", "");
    }

    /** Another order of the replicas changes the preferred leader, and not the leader. */
    private void election() {
        send("createTopic", "", "{'name':'elected','assignment':[{'partition':0,'replicas':[1,2]}]}");
        send("createReassignment", "", "{'moves':[{'topic':'elected','partition':0,'replicas':[2,1]}]}");
        send("electLeader", "topic=elected", "{'preferred':true}");
    }

    private void groups() {
        send("resetGroupOffsets", "", "{" + OFFSETS + "}");
        JsonNode member = send("joinGroup", "", "{'topics':['box'],'sessionTimeoutMs':" + LONG_MS + "}");
        member = send("sendHeartbeat", "", "{" + cursor(member) + "}");
        member = send("seekOffsets", "", "{" + cursor(member) + ",'to':'earliest'}");
        member = send("pollRecords", "", "{" + cursor(member) + ",'waitMs':0}");
        send("commitOffsets", "", "{" + cursor(member) + "}");
        send("streamMemberRecords", "cursor=" + member.path("cursor").asText(), "");
        send("joinGroup", "group=gone", "{'topics':['box'],'sessionTimeoutMs':" + LONG_MS + "}");
        send("leaveGroup", "group=gone", "");
        send("resetGroupOffsets", "group=gone", "{'to':'earliest','topics':['box']}");
        send("deleteGroupOffsets", "group=gone topics=box", "");
        send("resetGroupOffsets", "group=gone", "{" + OFFSETS + "}");
        send("deleteGroup", "group=gone", "");
    }

    private void queues() {
        send("setQueue", "", "{'topics':['box']}");
        JsonNode received = send("receiveRecords", "", "{'maxRecords':1,'waitMs':60000,'lockMs':" + LONG_MS + "}");
        send(
                "acknowledgeRecords",
                "",
                "{'acks':[{'receipt':'" + received.at("/records/0/receipt").asText() + "','action':'reject'}]}");
        send("redriveRecords", "", "{'all':true}");
        send("discardRecords", "", "{'all':true}");
        send("resetQueue", "", "{'to':'earliest'}");
        send("setQueue", "queue=pushed", "{'topics':['box']}");
        send("setQueuePush", "queue=pushed", "{'url':'" + webhook + "'}");
        send("testQueuePush", "queue=pushed", "");
        send("listPushAttempts", "queue=pushed", "");
        send("getJob", "offset=0", "");
        send("setSchedule", "schedule=digest", "{'cron':'30 2 * * *','value':{'a':1}}");
        send("updateSchedule", "schedule=digest", "{'paused':true}");
        send("listSchedules", "", "");
        send("deleteSchedule", "schedule=digest", "");
        send("deleteQueuePush", "queue=pushed", "");
        send("setQueue", "queue=pushed", "{'configs':{'queue.paused':true}}");
        send("deleteQueue", "queue=pushed", "");
        send("createBackup", "", "");
        send("verifyBackup", "", "{}");
        send("restoreBackup", "", "{'topics':['box'],'newName':'restored-box'}");
        send("adoptGenerations", "", "");
        send("getBackupContent", "", "");
        send("deleteBackups", "before=0s dryRun=true", "");
        transfer();
    }

    /** The folder gets its first file. */
    private void transfer() {
        JsonNode state = send("startTransfer", "", "{'backup':{'topics':['box']}}");
        names.put("transfer", state.path("id").asText());
        do {
            state = send("continueTransfer", "call=0", "");
        } while (!state.at("/call/operation").asText().equals("write"));
        fuzz.expectSuccess(
                call("getTransferContent", "call=" + state.at("/call/number").asInt(), ""));
    }

    private void transactions() {
        send("produceInTransaction", "", "{'records':[{'topic':'box','value':1}]}");
        JsonNode state = send("ownTransaction", "", "{'timeoutMs':" + LONG_MS + "}");
        send("addOffsetsToTransaction", "", "{" + cursor(state) + ",'group':'g-2'," + OFFSETS + "}");
        state = send("commitTransaction", "", "{" + cursor(state) + "}");
        send("abortTransaction", "", "{" + cursor(state) + "}");
    }

    private void security() {
        send("setUser", "", "{'password':'a long password'}");
        send("setUser", "user=bob", "{}");
        send("deleteUser", "user=bob", "");
        send("createSession", "", "{'user':'ann','password':'a long password'}");
        send("deleteSession", "", "");
        send("createAcls", "", "{'items':[{" + ACL + "}]}");
        send("checkAcl", "", "{" + ACL + "}");
        send("deleteAcls", "", "{" + ACL + "}");
        send("alterQuotas", "", "{'user':'ann','limits':{'producer_byte_rate':1000000}}");
    }

    private void schemas() {
        names.put("id", send("registerSchema", "", SCHEMA).path("id").asText());
        names.put("guid", send("lookUpSchema", "", SCHEMA).path("guid").asText());
        send("findSchemaByMetadata", "key=owner value=ann", "");
        send("checkCompatibility", "", SCHEMA);
        send("checkCompatibilityWithVersion", "", SCHEMA);
        send("raiseMaxSchemaId", "import=true", "{'maxId':100}");
        send("importSchemas", "dryRun=true", "{'maxId':200}");
        send("updateRegistryConfig", "", "{'compatibility':'FULL'}");
        send("updateSubjectConfig", "", "{'compatibility':'NONE'}");
        send("updateRegistryMode", "", "{'mode':'READWRITE'}");
        send("updateSubjectMode", "", "{'mode':'READWRITE'}");
    }

    private void proxy() {
        String partitions = "{'partitions':[{'topic':'box','partition':0}]}";
        names.put(
                "cluster",
                send("listV3Clusters", "", "").at("/data/0/cluster_id").asText());
        send("createV3Topic", "", "{'topic_name':'proxied','configs':[{'name':'retention.ms','value':'-1'}]}");
        send("produceProxyRecords", "topic=proxied", RECORDS);
        send("produceProxyPartitionRecords", "topic=proxied", RECORDS);
        send("produceV3Records", "topic=proxied", "{'headers':[{'name':'a'}],'value':{'type':'JSON','data':1}}");
        send("getV3TopicConfig", "name=retention.ms", "");
        send("getV3BrokerConfig", "name=log.retention.ms", "");
        send("getV3ClusterConfig", "name=log.retention.ms", "");
        send("deleteV3Topic", "topic=proxied", "");
        names.put("instance", "c-1");
        String group = "group=g-3";
        send("createConsumer", group, "{'name':'c-1','auto.offset.reset':'earliest'}");
        send("assignConsumer", group, partitions);
        send("getConsumerAssignment", group, "");
        send("seekConsumerToEnd", group, partitions);
        send("seekConsumerToBeginning", group, partitions);
        send("seekConsumer", group, "{" + OFFSETS + "}");
        send("readConsumerRecords", group, "");
        send("commitConsumerOffsets", group, "{" + OFFSETS + "}");
        send("getConsumerOffsets", group, partitions);
        send("unsubscribeConsumer", group, "");
        send("subscribeConsumer", group, "{'topics':['box']}");
        send("getConsumerSubscription", group, "");
        send("deleteConsumer", group, "");
    }

    /** A node forgets a member five seconds after its report, so each attempt begins with one. */
    private void streams() {
        for (String read : new String[] {"getStreams", "listStreamsRows"}) {
            Await.until(ContractClient.DEADLINE, read + " succeeds", () -> {
                send("exchangeStreamsReport", "", REPORT);
                return fuzz.attempt(call(read, "", "")).succeeded();
            });
        }
    }

    private void links() {
        send("createLink", "", "{'name':'old','topics':['linked']}");
        send("updateLink", "", "{'bytesPerSecond':1000000}");
        send("resetLink", "", "{'topics':['linked']}");
        send("promoteLink", "", "{'acceptLoss':true}");
    }

    private void deletions() {
        send("deleteLink", "", "");
        send("resetSubjectMode", "", "");
        send("resetRegistryMode", "", "");
        send("resetSubjectConfig", "", "");
        send("resetRegistryConfig", "", "");
        send("registerSchema", "subject=gone", SCHEMA);
        send("registerSchema", "subject=gone", "{'schema':'\\'long\\''}");
        send("deleteSchemaVersion", "subject=gone", "");
        send("deleteSubject", "subject=gone", "");
    }

    private void lab() {
        if (nodes > 1) {
            send("disturbLink", "from=1 to=2", "{'delayMs':1}");
            send("healLink", "from=1 to=2", "");
        }
        send("disturbNode", "verb=slow-disk", "{'delayMs':1}");
        send("healAll", "", "");
    }

    private static String cursor(JsonNode answer) {
        return "'cursor':'" + answer.path("cursor").asText() + "'";
    }

    private JsonNode send(String operation, String arguments, String body) {
        return fuzz.expectSuccess(call(operation, arguments, body)).json();
    }

    /** @param arguments such as {@code topic=box limit=1} */
    private Call call(String id, String arguments, String body) {
        ContractDocument.Operation operation = fuzz.operation(id);
        Call call = Call.of(operation);
        for (var name : names.entrySet()) {
            if (operation.path().contains("{" + name.getKey() + "}")) {
                call = call.with(name.getKey(), name.getValue());
            }
        }
        for (var argument : arguments(arguments).entrySet()) {
            call = call.with(argument.getKey(), argument.getValue());
        }
        return body.isEmpty()
                ? call
                : call.withBody(
                        operation.consumes().fieldNames().next(),
                        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static Map<String, String> arguments(String text) {
        Map<String, String> arguments = new HashMap<>();
        for (String pair : text.split(" ", -1)) {
            if (!pair.isEmpty()) {
                arguments.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
            }
        }
        return arguments;
    }
}
