/**
 * The {@code doctor} checks of outbound connections: proxy, certificate authorities and
 * reachability.
 */
@NullMarked
package dev.tasuki.protocol.doctor.outbound;

import org.jspecify.annotations.NullMarked;
