/** A shop on Spring Boot. It takes orders over HTTP, stores them in a topic, and bills them with a listener. */
@NullMarked
package example.shop;

import org.jspecify.annotations.NullMarked;
