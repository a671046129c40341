/**
 * Group members over REST, not tied to any node. The coordinator keeps the membership; the client keeps its positions
 * in a {@link io.jofka.node.groups.rest.member.MemberCursor}. A single poll commits the processed records, sends the
 * heartbeat and reads the next records.
 *
 * <p>A REST member holds no partitions between two polls: each poll releases all partitions and takes the assignment
 * that the coordinator returns. Partitions assigned to other members are therefore free as soon as the poll has
 * committed them, and a poll whose response was lost can be repeated.
 */
@NullMarked
package io.jofka.node.groups.rest.member;

import org.jspecify.annotations.NullMarked;
