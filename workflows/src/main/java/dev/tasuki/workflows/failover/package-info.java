/**
 * The two sides of an installation with a standby. {@link dev.tasuki.workflows.failover.SideWatch}
 * knows which is active, and {@link dev.tasuki.workflows.failover.StandbyCheckup} whether the other
 * could take over.
 */
@NullMarked
package dev.tasuki.workflows.failover;

import org.jspecify.annotations.NullMarked;
