/**
 * What workers and starters know of a standby. Start with {@link
 * dev.tasuki.protocol.failover.Replication}.
 */
@NullMarked
package dev.tasuki.protocol.failover;

import org.jspecify.annotations.NullMarked;
