package io.jofka.spring.test;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/** Spring calls it for every test class, so it must work without {@code jofka-test}. */
final class EmbeddedJofkaCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        EmbeddedJofka annotation = TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedJofka.class);
        if (annotation == null) {
            return null;
        }
        Assert.state(
                ClassUtils.isPresent("io.jofka.testing.EmbeddedCluster", testClass.getClassLoader()),
                "@EmbeddedJofka needs the test dependency io.jofka:jofka-test.");
        return new EmbeddedJofkaCustomizer(annotation);
    }
}
