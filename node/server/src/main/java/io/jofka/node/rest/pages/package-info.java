/** What a node serves outside its API: the console, the manual, health checks, metrics, and the pages about the API. */
@NullMarked
package io.jofka.node.rest.pages;

import org.jspecify.annotations.NullMarked;
