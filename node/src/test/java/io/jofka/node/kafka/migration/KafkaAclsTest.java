package io.jofka.node.kafka.migration;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.kafka.KafkaAcls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KafkaAclsTest {
    @Test
    void aListIsReadAndWhatCannotBeCopiedIsFound(@TempDir Path directory) throws IOException {
        String list = """
                Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=orders, patternType=PREFIXED)`:\r
                \t(principal=User:CN=ann, O=x, host=::1, operation=READ, permissionType=ALLOW)\r
                \t(principal=User:bob, host=db.example.com, operation=READ, permissionType=DENY)\r
                """;
        Path file = Files.writeString(directory.resolve("acls"), list);
        List<AclBinding> acls =
                KafkaAcls.read(file).stream().map(KafkaAcls::normalized).toList();
        assertThat(
                KafkaAcls.text(acls.getFirst()),
                is("ALLOW User:CN=ann, O=x READ TOPIC PREFIXED orders from 0:0:0:0:0:0:0:1"));
        assertThat(acls.stream().map(acl -> KafkaAcls.problem(acl).isPresent()).toList(), contains(false, true));
        Files.writeString(file, list.substring(0, list.length() - 9));
        assertThat(assertThrows(IOException.class, () -> KafkaAcls.read(file)).getMessage(), containsString("line 3"));
    }
}
