/**
 * Outbound connections: the proxy and the trusted certificate authorities. Every client is created
 * by {@link dev.tasuki.configuration.outbound.Outbound}, or configured from it.
 */
@NullMarked
package dev.tasuki.configuration.outbound;

import org.jspecify.annotations.NullMarked;
