/**
 * The one list of handlers, for the worker and for tests.
 *
 * <p>Enter by {@link dev.tasuki.activities.shipped.ShippedHandlers}; a new handler gets a line
 * there. The handlers themselves stand in the packages of their systems.
 */
@NullMarked
package dev.tasuki.activities.shipped;

import org.jspecify.annotations.NullMarked;
