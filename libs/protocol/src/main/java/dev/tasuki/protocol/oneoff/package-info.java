/**
 * Runs whose steps a caller proposes. {@link dev.tasuki.protocol.oneoff.OneOffBounds} says what the
 * policy allows of them, to the starter and to workers alike.
 */
@NullMarked
package dev.tasuki.protocol.oneoff;

import org.jspecify.annotations.NullMarked;
