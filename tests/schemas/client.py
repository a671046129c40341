"""Confluent's Python client: python3 client.py URL. RegistryClient.java describes the commands."""

import json
import sys
from base64 import b64decode, b64encode
from pathlib import Path
from typing import Any

from confluent_kafka.schema_registry import SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, json_format, message_factory


def text(name: str) -> str:
    return Path(name).read_text(encoding="utf-8")


def order_class() -> Any:
    files = descriptor_pb2.FileDescriptorSet.FromString(Path("order.desc").read_bytes())
    return message_factory.GetMessages(files.file)["shop.Order"]


def write(client: SchemaRegistryClient, schema_type: str, topic: str, id_in_header: bool) -> list[bytes]:
    conf = {"schema.id.serializer": header_schema_id_serializer} if id_in_header else {}
    value = json.loads(text("order.json"))
    if schema_type == "AVRO":
        serializer = AvroSerializer(client, text("order.avsc"), conf=conf)
    elif schema_type == "JSON":
        serializer = JSONSerializer(text("order.schema.json"), client, conf=conf)
    else:
        value = json_format.ParseDict(value, order_class()())
        serializer = ProtobufSerializer(type(value), client, conf)
    headers: dict[str, bytes] = {}
    return [serializer(value, SerializationContext(topic, MessageField.VALUE, headers)), *headers.values()]


def read(client: SchemaRegistryClient, schema_type: str, topic: str, data: bytes) -> object:
    context = SerializationContext(topic, MessageField.VALUE)
    if schema_type == "AVRO":
        return AvroDeserializer(client)(data, context)
    if schema_type == "JSON":
        return JSONDeserializer(None, schema_registry_client=client)(data, context)
    return json_format.MessageToDict(ProtobufDeserializer(order_class(), {}, client)(data, context))


def main() -> None:
    for line in sys.stdin:
        command, schema_type, topic, argument = line.split()
        with SchemaRegistryClient({"url": sys.argv[1]}) as client:
            if command == "write":
                parts = write(client, schema_type, topic, argument == "header")
                print(*(b64encode(part).decode() for part in parts), flush=True)
            else:
                print(json.dumps(read(client, schema_type, topic, b64decode(argument))), flush=True)


main()
