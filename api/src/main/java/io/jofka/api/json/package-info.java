/** The JSON parser of the node, the SDK and the command line. It is not a public API. Start with {@link io.jofka.api.json.JsonScanner}. */
@NullMarked
package io.jofka.api.json;

import org.jspecify.annotations.NullMarked;
