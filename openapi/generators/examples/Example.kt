// What an application does with the generated client. Arguments: the node's address, a topic to make.
// It logs in with JOFKA_TOKEN, or with JOFKA_USER and JOFKA_PASSWORD, if they are set.
import com.example.jofka.apis.*
import com.example.jofka.infrastructure.*
import com.example.jofka.models.*

fun main(arguments: Array<String>) {
    val (node, topic) = arguments
    ApiClient.accessToken = System.getenv("JOFKA_TOKEN")
    ApiClient.username = System.getenv("JOFKA_USER")
    ApiClient.password = System.getenv("JOFKA_PASSWORD")
    println("user ${SecurityApi(node).getWhoami()!!.name}")

    val topics = TopicsApi(node)
    topics.createTopic(TopicSpec(topic, partitions = 1))

    val records = RecordsApi(node)
    val orders = listOf(RecordInput("o-17", value = mapOf("total" to 12.5)), RecordInput("o-18", value = "plain text"))
    println("stored ${records.produceRecords(topic, ProduceRequest(orders))!!.results.size}")

    val first = records.readPartition(topic, 0, at = "2020-01-01T00:00:00Z")!!.records[0]
    println("read ${first.key} ${(first.value as Map<*, *>)["total"]}")

    val groups = GroupsApi(node)
    val group = "$topic-readers"
    val membership = groups.joinGroup(group, "worker-1", MemberSpec(topics = listOf(topic)))!!
    val poll = groups.pollRecords(group, "worker-1", PollRequest(membership.cursor, waitMs = 5000))!!
    println("polled ${poll.records.size}")
    // the next poll would commit these; who stops commits by hand
    groups.commitOffsets(group, "worker-1", CommitRequest(cursor = poll.cursor))
    groups.leaveGroup(group, "worker-1")

    val typed = "$topic-ids"
    SchemasApi(node).registerSchema("$typed-value", SchemaSpec(schema = "\"long\""))
    topics.createTopic(TopicSpec(typed, configs = mapOf("schema.value" to "full")))
    records.produceRecords(typed, ProduceRequest(listOf(RecordInput(value = 1712238412889623555))))
    println("long ${records.readTopic(typed)!!.records[0].value}")
    topics.deleteTopic(typed)

    try {
        topics.getTopic(typed)
    } catch (e: ClientException) {
        val body = (e.response as ClientError<*>).body as String
        val problem = Serializer.jacksonObjectMapper.readValue(body, Problem::class.java)
        println("problem ${problem.status} ${problem.code}")
    }
}
