"""Ordinary situations of an application with librdkafka; KafkaClientSituationsIT compares what this prints.

usage: situations.py BOOTSTRAP NAME SITUATION VARIANT
"""
import sys
import time
from collections.abc import Callable

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition, libversion
from confluent_kafka.admin import AdminClient, NewTopic

BOOTSTRAP, NAME, SITUATION, VARIANT = sys.argv[1:]
DEADLINE_S = 30
ADMIN = AdminClient({"bootstrap.servers": BOOTSTRAP})


def create() -> None:
    ADMIN.create_topics([NewTopic(NAME, 1, 1)])[NAME].result(DEADLINE_S)


def consumer(more: dict[str, str]) -> Consumer:
    made = Consumer({"bootstrap.servers": BOOTSTRAP, "group.id": NAME, "auto.offset.reset": "earliest",
                     "enable.auto.commit": False, "isolation.level": "read_committed", **more})
    made.subscribe([NAME])
    return made


def send(producer: Producer, *values: str) -> None:
    results: list[KafkaError | None] = []

    def done(error: KafkaError | None, _: Message) -> None:
        results.append(error)

    for value in values:
        producer.produce(NAME, value, on_delivery=done)
    producer.flush(DEADLINE_S)
    if results != [None] * len(values):
        raise RuntimeError(f"not delivered: {results}")


def poll(reader: Consumer, seconds: float) -> list[str]:
    message = reader.poll(seconds)
    if message is not None and message.error():
        raise KafkaException(message.error())
    return [] if message is None else [message.value().decode()]


def until(what: str, condition: Callable[[], bool]) -> None:
    end = time.monotonic() + DEADLINE_S
    while not condition():
        if time.monotonic() > end:
            raise TimeoutError(what)


def read(reader: Consumer, count: int) -> list[str]:
    values: list[str] = []
    until(f"{count} records", lambda: values.extend(poll(reader, 0.1)) or len(values) >= count)
    return values


def static_member() -> None:
    create()
    producer = Producer({"bootstrap.servers": BOOTSTRAP})
    for value in ("before", "after"):
        send(producer, value)
        member = consumer({"group.instance.id": "pod-0", "group.protocol": VARIANT})
        print("read", *read(member, 1))
        member.commit(asynchronous=False)
        member.close()


def pending_offsets() -> None:
    create()
    send(Producer({"bootstrap.servers": BOOTSTRAP}), "processed", "next")
    producer = Producer({"bootstrap.servers": BOOTSTRAP, "transactional.id": NAME})
    producer.init_transactions(DEADLINE_S)
    producer.begin_transaction()
    outsider = Consumer({"bootstrap.servers": BOOTSTRAP, "group.id": NAME})
    producer.send_offsets_to_transaction([TopicPartition(NAME, 0, 1)], outsider.consumer_group_metadata(), DEADLINE_S)
    member = consumer({"group.protocol": VARIANT})
    early: list[str] = []
    until("an assignment", lambda: early.extend(poll(member, 0.1)) or bool(member.assignment()))
    print("while pending", early + poll(member, 1))
    producer.commit_transaction(DEADLINE_S)
    print("read", *read(member, 1))
    member.close()


def recreated_topic() -> None:
    transactional = VARIANT == "transactional"
    producer = Producer({"bootstrap.servers": BOOTSTRAP, "enable.idempotence": True,
                         **({"transactional.id": NAME} if transactional else {})})
    if transactional:
        producer.init_transactions(DEADLINE_S)

    def write(*values: str) -> None:
        if transactional:
            producer.begin_transaction()
        send(producer, *values)
        if transactional:
            producer.commit_transaction(DEADLINE_S)

    create()
    write("old", "old")
    ADMIN.delete_topics([NAME])[NAME].result(DEADLINE_S)
    create()
    write("first", "second")
    write("third")
    member = consumer({})
    print("read", *read(member, 3))
    member.close()


print(libversion()[0].rsplit(".", 1)[0])
{"static-member": static_member, "pending-offsets": pending_offsets, "recreated-topic": recreated_topic}[SITUATION]()
