import com.example.jofka.ApiClient;
import com.example.jofka.ApiException;
import com.example.jofka.api.GroupsApi;
import com.example.jofka.api.GroupsApi.*;
import com.example.jofka.api.RecordsApi;
import com.example.jofka.api.RecordsApi.*;
import com.example.jofka.api.SchemasApi;
import com.example.jofka.api.SchemasApi.*;
import com.example.jofka.api.SecurityApi;
import com.example.jofka.api.TopicsApi;
import com.example.jofka.api.TopicsApi.*;
import com.example.jofka.model.*;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * What an application does with the generated client. Arguments: the node's address, a topic to make.
 * It logs in with JOFKA_TOKEN, or with JOFKA_USER and JOFKA_PASSWORD, if they are set.
 */
public class Example {
    public static void main(String[] arguments) throws ApiException {
        ApiClient client = new ApiClient();
        client.updateBaseUri(arguments[0]);
        logIn(client, System.getenv());
        System.out.println("user " + new SecurityApi(client).getWhoami().getName());

        String topic = arguments[1];
        TopicsApi topics = new TopicsApi(client);
        topics.createTopic(APICreateTopicRequest.newBuilder()
                .topicSpec(new TopicSpec().name(topic).partitions(1))
                .build());

        RecordsApi records = new RecordsApi(client);
        ProduceResult stored = records.produceRecords(APIProduceRecordsRequest.newBuilder()
                .topic(topic)
                .produceRequest(new ProduceRequest().records(List.of(
                        new RecordInput().key("o-17").value(Map.of("total", 12.5)),
                        new RecordInput().key("o-18").value("plain text"))))
                .build());
        System.out.println("stored " + stored.getResults().size());

        TopicRecordPage page = records.readTopic(
                APIReadTopicRequest.newBuilder().topic(topic).from("earliest").build());
        System.out.println("read " + page.getRecords().get(0).getKey() + " "
                + ((Map<?, ?>) page.getRecords().get(0).getValue()).get("total"));

        GroupsApi groups = new GroupsApi(client);
        String group = topic + "-readers";
        Membership membership = groups.joinGroup(APIJoinGroupRequest.newBuilder()
                .group(group)
                .member("worker-1")
                .memberSpec(new MemberSpec().topics(List.of(topic)))
                .build());
        PollResult poll = groups.pollRecords(APIPollRecordsRequest.newBuilder()
                .group(group)
                .member("worker-1")
                .pollRequest(new PollRequest().cursor(membership.getCursor()).waitMs(5000))
                .build());
        System.out.println("polled " + poll.getRecords().size());
        // the next poll would commit these; who stops commits by hand
        groups.commitOffsets(APICommitOffsetsRequest.newBuilder()
                .group(group)
                .member("worker-1")
                .commitRequest(new CommitRequest().cursor(poll.getCursor()))
                .build());
        groups.leaveGroup(APILeaveGroupRequest.newBuilder().group(group).member("worker-1").build());

        String typed = topic + "-ids";
        writeAndReadALong(client, typed);

        try {
            topics.getTopic(APIGetTopicRequest.newBuilder().topic(typed).build());
        } catch (ApiException e) {
            boolean known = e.getResponseBody().contains("\"UNKNOWN_TOPIC_OR_PARTITION\"");
            System.out.println("problem " + e.getCode() + " " + (known ? "UNKNOWN_TOPIC_OR_PARTITION" : e));
        }
    }

    private static void writeAndReadALong(ApiClient client, String typed) throws ApiException {
        TopicsApi topics = new TopicsApi(client);
        RecordsApi records = new RecordsApi(client);
        new SchemasApi(client).registerSchema(APIRegisterSchemaRequest.newBuilder()
                .subject(typed + "-value")
                .schemaSpec(new SchemaSpec().schema("\"long\""))
                .build());
        topics.createTopic(APICreateTopicRequest.newBuilder()
                .topicSpec(new TopicSpec().name(typed).configs(Map.of("schema.value", "full")))
                .build());
        records.produceRecords(APIProduceRecordsRequest.newBuilder()
                .topic(typed)
                .produceRequest(new ProduceRequest().addRecordsItem(new RecordInput().value(1712238412889623555L)))
                .build());
        TopicRecordPage page =
                records.readTopic(APIReadTopicRequest.newBuilder().topic(typed).build());
        System.out.println("long " + page.getRecords().get(0).getValue());
        topics.deleteTopic(APIDeleteTopicRequest.newBuilder().topic(typed).build());
    }

    /** For the JDK's HTTP client, the generator writes no code for logins. */
    private static void logIn(ApiClient client, Map<String, String> environment) {
        if (environment.containsKey("JOFKA_TOKEN")) {
            String bearer = "Bearer " + environment.get("JOFKA_TOKEN");
            client.setRequestInterceptor(request -> request.header("Authorization", bearer));
        } else if (environment.containsKey("JOFKA_USER")) {
            String login = environment.get("JOFKA_USER") + ":" + environment.get("JOFKA_PASSWORD");
            String basic = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
            client.setRequestInterceptor(request -> request.header("Authorization", basic));
        }
    }
}
