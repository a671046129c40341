import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchemaUtils;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumReader;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumWriter;
import org.apache.flink.avro.shaded.org.apache.avro.io.DecoderFactory;
import org.apache.flink.avro.shaded.org.apache.avro.io.EncoderFactory;

/**
 * Confluent's Java client as Flink ships it, which is without serializers and for Avro only: java JavaClient.java URL.
 * RegistryClient.java describes the commands.
 */
final class JavaClient {
    private JavaClient() {}

    public static void main(String[] args) throws Exception {
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            String[] words = line.split(" ", -1);
            var client = new CachedSchemaRegistryClient(args[0], 10);
            IO.println(words[0].equals("write") ? write(client, words[2] + "-value") : read(client, words[3]));
        }
    }

    private static String write(CachedSchemaRegistryClient client, String subject) throws Exception {
        var schema = new AvroSchema(Files.readString(Path.of("order.avsc")));
        int id = client.register(subject, schema);
        client.reset();
        if (client.getId(subject, schema) != id || client.testCompatibility(subject, new AvroSchema("\"int\""))) {
            throw new IllegalStateException("the look-up or the compatibility check is wrong for schema " + id);
        }
        // Avro's own JSON names the branch of a union
        String json = Files.readString(Path.of("order.json")).replace("\"fragile\"", "{\"string\":\"fragile\"}");
        var bytes = new ByteArrayOutputStream();
        bytes.write(0);
        new DataOutputStream(bytes).writeInt(id);
        new GenericDatumWriter<>(schema.rawSchema())
                .write(AvroSchemaUtils.toObject(json, schema), EncoderFactory.get().directBinaryEncoder(bytes, null));
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static Object read(CachedSchemaRegistryClient client, String base64) throws Exception {
        byte[] data = Base64.getDecoder().decode(base64);
        var schema = (AvroSchema) client.getSchemaById(ByteBuffer.wrap(data).getInt(1));
        return new GenericDatumReader<>(schema.rawSchema())
                .read(null, DecoderFactory.get().binaryDecoder(data, 5, data.length - 5, null));
    }
}
