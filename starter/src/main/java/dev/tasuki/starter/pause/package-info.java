/** Pauses, the kill switch and freezes: who may order them, and how they reach Temporal. */
@NullMarked
package dev.tasuki.starter.pause;

import org.jspecify.annotations.NullMarked;
