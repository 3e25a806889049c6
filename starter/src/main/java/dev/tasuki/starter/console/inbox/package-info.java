/** The inbox: what waits for the reader, with a bounded number of calls to Temporal. */
@NullMarked
package dev.tasuki.starter.console.inbox;

import org.jspecify.annotations.NullMarked;
