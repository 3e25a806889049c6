/**
 * The handlers that take pods away without an eviction, or out of all traffic.
 *
 * <p>Enter by a handler. What runs within pods does not come in; {@code container} has it.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.pod;

import org.jspecify.annotations.NullMarked;
