/** Finds and lists runs. */
@NullMarked
package dev.tasuki.starter.run.listing;

import org.jspecify.annotations.NullMarked;
