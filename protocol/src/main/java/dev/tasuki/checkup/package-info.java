/**
 * How the parts are that Tasuki needs: what {@code tasuki doctor} says of each, and, in the same
 * words, whether worker and starter are ready.
 *
 * <p>Enter by {@link dev.tasuki.checkup.Checkups}, with one {@link dev.tasuki.checkup.Checkup} for
 * each part. Those that need a client of another system stand in the room of that client.
 */
@NullMarked
package dev.tasuki.checkup;

import org.jspecify.annotations.NullMarked;
