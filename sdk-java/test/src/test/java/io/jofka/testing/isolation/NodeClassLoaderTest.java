package io.jofka.testing.isolation;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class NodeClassLoaderTest {
    @Test
    void theNodeAndTheApplicationDoNotSeeEachOthersClasses() throws Exception {
        ClassLoader node = NodeClassLoader.shared();
        assertThat(node.loadClass(Uuid.class.getName()).getClassLoader(), is(node));
        assertThrows(ClassNotFoundException.class, () -> node.loadClass(Test.class.getName()));
        assertThrows(ClassNotFoundException.class, () -> Class.forName("io.jofka.node.boot.EmbeddedServer"));
    }

    @Test
    void windowsIsRejected() {
        assertThat(
                assertThrows(IllegalStateException.class, () -> NodeClassLoader.requireSystem("Windows 11"))
                        .getMessage(),
                startsWith("An embedded node does not run on Windows 11,"));
    }
}
