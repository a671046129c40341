/**
 * Shows running stream-processing applications and asks them for rows. {@link
 * io.jofka.node.applications.ClusterApplications} is the place to start. A member holds an exchange open with any
 * node, which remembers its last report; a node that is asked collects what all of them know. Callers are virtual
 * threads, and may wait.
 */
@NullMarked
package io.jofka.node.applications;

import org.jspecify.annotations.NullMarked;
