// Both npm clients: node clients.js confluent|kafkajs URL. RegistryClient.java describes the commands.
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { createFileRegistry, createMutableRegistry, fromBinary, fromJsonString, toJson } from '@bufbuild/protobuf';
import { FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt';
import * as confluent from '@confluentinc/schemaregistry';
import { SchemaRegistry, SchemaType } from '@kafkajs/confluent-schema-registry';
import type { ConfluentSchema } from '@kafkajs/confluent-schema-registry/dist/@types';

type Type = 'AVRO' | 'PROTOBUF' | 'JSON';

interface Client {
  write(type: Type, topic: string, idInHeader: boolean): Promise<Buffer[]>;
  read(type: Type, topic: string, data: Buffer): Promise<unknown>;
}

const [name, url] = process.argv.slice(2);
const FILES = { AVRO: 'order.avsc', PROTOBUF: 'order.proto', JSON: 'order.schema.json' };
const text = (file: string) => readFileSync(file, 'utf8');

function orderMessage() {
  const files = createFileRegistry(fromBinary(FileDescriptorSetSchema, readFileSync('order.desc')));
  const order = files.getMessage('shop.Order');
  if (!order) throw new Error('order.desc has no shop.Order');
  return order;
}

const confluentClient: Client = {
  async write(type, topic, idInHeader) {
    const client = new confluent.SchemaRegistryClient({ baseURLs: [url] });
    const schemaIdSerializer = idInHeader ? confluent.HeaderSchemaIdSerializer : confluent.PrefixSchemaIdSerializer;
    const headers: Record<string, Buffer> = {};
    let data: Buffer;
    if (type === 'PROTOBUF') {
      const order = orderMessage();
      const config = { autoRegisterSchemas: true, registry: createMutableRegistry(order), schemaIdSerializer };
      const serializer = new confluent.ProtobufSerializer(client, confluent.SerdeType.VALUE, config);
      data = await serializer.serialize(topic, fromJsonString(order, text('order.json')), headers);
    } else {
      await client.register(`${topic}-value`, { schemaType: type, schema: text(FILES[type]) });
      const Serializer = type === 'AVRO' ? confluent.AvroSerializer : confluent.JsonSerializer;
      const serializer = new Serializer(client, confluent.SerdeType.VALUE, { useLatestVersion: true, schemaIdSerializer });
      data = await serializer.serialize(topic, JSON.parse(text('order.json')), headers);
    }
    return [data, ...Object.values(headers)];
  },
  async read(type, topic, data) {
    const client = new confluent.SchemaRegistryClient({ baseURLs: [url] });
    const Deserializer = {
      AVRO: confluent.AvroDeserializer,
      PROTOBUF: confluent.ProtobufDeserializer,
      JSON: confluent.JsonDeserializer,
    }[type];
    const value = await new Deserializer(client, confluent.SerdeType.VALUE, {}).deserialize(topic, data);
    return type === 'PROTOBUF' ? toJson(orderMessage(), value) : value;
  },
};

const kafkajsRegistry = () => new SchemaRegistry({ host: url });

const kafkajsClient: Client = {
  async write(type, topic) {
    const registry = kafkajsRegistry();
    const value = JSON.parse(text('order.json'));
    const references = [];
    if (type === 'PROTOBUF') {
      await registry.register({ type: SchemaType.PROTOBUF, schema: text('money.proto') }, { subject: 'money.proto' });
      references.push({ name: 'money.proto', subject: 'money.proto', version: 1 });
      // protobuf.js takes enums as numbers
      value.state = 1;
    }
    const schema = { type: SchemaType[type], schema: text(FILES[type]), references } as ConfluentSchema;
    const { id } = await registry.register(schema, { subject: `${topic}-value` });
    return [await registry.encode(id, value)];
  },
  read: (_type, _topic, data) => kafkajsRegistry().decode(data),
};

async function serve(client: Client) {
  for await (const line of createInterface({ input: process.stdin })) {
    const [command, type, topic, argument] = line.split(' ');
    if (command === 'write') {
      const parts = await client.write(type as Type, topic, argument === 'header');
      console.log(parts.map((part) => part.toString('base64')).join(' '));
    } else {
      console.log(JSON.stringify(await client.read(type as Type, topic, Buffer.from(argument, 'base64'))));
    }
  }
}

void serve(name === 'confluent' ? confluentClient : kafkajsClient);
