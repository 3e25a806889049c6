/** The logs of worker and starter as JSON. Start with {@link JsonLogs}. */
@NullMarked
package dev.tasuki.protocol.telemetry;

import org.jspecify.annotations.NullMarked;
