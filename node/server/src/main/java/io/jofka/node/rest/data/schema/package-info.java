/** How the data path converts between plain JSON and records that have a schema. The registry implements it. */
@NullMarked
package io.jofka.node.rest.data.schema;

import org.jspecify.annotations.NullMarked;
