"""What an application does with the generated client. Arguments: the node's address, a topic to make.

It logs in with JOFKA_TOKEN, or with JOFKA_USER and JOFKA_PASSWORD, if they are set.
"""
import json
import os
import sys

import jofka_client as jofka

host, topic = sys.argv[1:3]
configuration = jofka.Configuration(
    host=host,
    access_token=os.getenv("JOFKA_TOKEN"),
    username=os.getenv("JOFKA_USER"),
    password=os.getenv("JOFKA_PASSWORD"),
)
with jofka.ApiClient(configuration) as client:
    print("user", jofka.SecurityApi(client).get_whoami().name)

    topics = jofka.TopicsApi(client)
    topics.create_topic(jofka.TopicSpec(name=topic, partitions=1))

    records = jofka.RecordsApi(client)
    stored = records.produce_records(topic, jofka.ProduceRequest(records=[
        jofka.RecordInput(key="o-17", value={"total": 12.5}),
        jofka.RecordInput(key="o-18", value="plain text"),
    ]))
    print("stored", len(stored.results))

    page = records.read_topic(topic, var_from="earliest")
    print("read", page.records[0].key, page.records[0].value["total"])

    groups = jofka.GroupsApi(client)
    group = topic + "-readers"
    membership = groups.join_group(group, "worker-1", jofka.MemberSpec(topics=[topic]))
    poll = groups.poll_records(group, "worker-1", jofka.PollRequest(cursor=membership.cursor, wait_ms=5000))
    print("polled", len(poll.records))
    # the next poll would commit these; who stops commits by hand
    groups.commit_offsets(group, "worker-1", jofka.CommitRequest(cursor=poll.cursor))
    groups.leave_group(group, "worker-1")

    queues = jofka.QueuesApi(client)
    queue = topic + "-jobs"
    queues.set_queue(queue, jofka.QueueSpec(topics=[topic]))
    jobs = queues.receive_records(queue, jofka.ReceiveRequest(max_records=10, wait_ms=5000)).records
    queues.acknowledge_records(queue, jofka.AcknowledgeRequest(acks=[
        jofka.Acknowledgement(receipt=jobs[0].receipt),
        jofka.Acknowledgement(receipt=jobs[1].receipt, action="reject", reason="not JSON"),
    ]))
    print("worked", len(jobs), "dead", queues.get_queue(queue).dead)

    typed = topic + "-ids"
    jofka.SchemasApi(client).register_schema(typed + "-value", jofka.SchemaSpec(schema='"long"'))
    topics.create_topic(jofka.TopicSpec(name=typed, configs={"schema.value": "full"}))
    records.produce_records(typed, jofka.ProduceRequest(records=[jofka.RecordInput(value=1712238412889623555)]))
    print("long", records.read_topic(typed).records[0].value)
    topics.delete_topic(typed)

    try:
        topics.get_topic(typed)
    except jofka.ApiException as error:
        print("problem", error.status, json.loads(error.body)["code"])
