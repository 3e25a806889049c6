/** Commands for pauses, freezes and breakers. */
@NullMarked
package dev.tasuki.cli.pause;

import org.jspecify.annotations.NullMarked;
