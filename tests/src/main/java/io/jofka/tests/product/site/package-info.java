/** A cluster of embedded nodes with its faults, and the REST client that plans use. Start with {@link io.jofka.tests.product.site.Site}. */
@NullMarked
package io.jofka.tests.product.site;

import org.jspecify.annotations.NullMarked;
