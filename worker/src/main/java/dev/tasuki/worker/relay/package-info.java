/** Passes alerts to the starter from sources that only a worker has the credentials to read. */
@NullMarked
package dev.tasuki.worker.relay;

import org.jspecify.annotations.NullMarked;
