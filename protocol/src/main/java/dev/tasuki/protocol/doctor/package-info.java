/**
 * How the parts are that Tasuki needs: what {@code tasuki doctor} says of each, and, in the same
 * words, whether worker and starter are ready.
 *
 * <p>Enter by {@link dev.tasuki.protocol.doctor.Checkups}, with one {@link
 * dev.tasuki.protocol.doctor.Checkup} for each part. Those that need a client of another system
 * stand in the package of that client.
 */
@NullMarked
package dev.tasuki.protocol.doctor;

import org.jspecify.annotations.NullMarked;
