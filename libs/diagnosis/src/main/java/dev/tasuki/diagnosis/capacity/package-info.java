/**
 * Rules about the capacity of a whole cluster and the load of a node. Start with {@link
 * CapacityRules} or {@link NodeLoadRules}.
 */
@NullMarked
package dev.tasuki.diagnosis.capacity;

import org.jspecify.annotations.NullMarked;
