/** What {@code doctor} says about the way out: the proxy, the authorities, and who is reached. */
@NullMarked
package dev.tasuki.protocol.doctor.outbound;

import org.jspecify.annotations.NullMarked;
