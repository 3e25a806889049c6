/**
 * Health checks of Tasuki's dependencies, shared by {@code tasuki doctor} and the readiness probes
 * of worker and starter.
 *
 * <p>Start with {@link dev.tasuki.protocol.doctor.Checkups}, which runs one {@link
 * dev.tasuki.protocol.doctor.Checkup} for each dependency. A check that needs another system's
 * client is in that client's package.
 */
@NullMarked
package dev.tasuki.protocol.doctor;

import org.jspecify.annotations.NullMarked;
