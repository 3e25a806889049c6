/**
 * The way out of a process: its proxy and the certificate authorities that it trusts. Every client
 * is made by {@link dev.tasuki.configuration.outbound.Outbound}, or from what it says.
 */
@NullMarked
package dev.tasuki.configuration.outbound;

import org.jspecify.annotations.NullMarked;
