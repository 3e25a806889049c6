/** The bodies of {@code /api/v1/on-call}. */
@NullMarked
package dev.tasuki.protocol.oncall;

import org.jspecify.annotations.NullMarked;
