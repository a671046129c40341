package io.jofka.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs a node or a cluster for all tests of a class. {@link JofkaExtension} lists the parameters that they can declare. */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(JofkaExtension.class)
public @interface JofkaTest {
    /** The number of nodes. */
    int nodes() default 1;

    /** Settings of all nodes, each as {@code key=value}. */
    String[] settings() default {};
}
