/** Two real Temporal clusters with a global namespace, and Tasuki beside each. */
@NullMarked
package dev.tasuki.e2e.failover;

import org.jspecify.annotations.NullMarked;
