/** Finds what uses something in a cluster. Start at {@link ClusterInventory}. */
@NullMarked
package dev.tasuki.activities.kubernetes.usage;

import org.jspecify.annotations.NullMarked;
