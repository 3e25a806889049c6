/**
 * The one list of hands, for the worker and for tests.
 *
 * <p>Enter by {@link dev.tasuki.hands.ShippedHands}; a new hand gets a line there. The hands
 * themselves stand in the packages of their systems.
 */
@NullMarked
package dev.tasuki.hands;

import org.jspecify.annotations.NullMarked;
