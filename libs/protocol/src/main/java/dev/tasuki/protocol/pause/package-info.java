/** How a run learns of a pause or a freeze. */
@NullMarked
package dev.tasuki.protocol.pause;

import org.jspecify.annotations.NullMarked;
