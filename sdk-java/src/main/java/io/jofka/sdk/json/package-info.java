/** Reads and writes the JSON of the REST contract: records with Jackson jr, and trees and raw values with the scanner of the nodes. */
@NullMarked
package io.jofka.sdk.json;

import org.jspecify.annotations.NullMarked;
