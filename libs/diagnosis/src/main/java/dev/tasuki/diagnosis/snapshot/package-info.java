/** What was read of a cluster, and views of its objects. Start with {@link Snapshot}. */
@NullMarked
package dev.tasuki.diagnosis.snapshot;

import org.jspecify.annotations.NullMarked;
