/** How the worker follows pauses and freezes. */
@NullMarked
package dev.tasuki.worker.pause;

import org.jspecify.annotations.NullMarked;
