/** How a run asks for a lock, and what it is told. */
@NullMarked
package dev.tasuki.protocol.lock;

import org.jspecify.annotations.NullMarked;
