/** Reads what the scripts of a run have printed, for the API and the console. */
@NullMarked
package dev.tasuki.starter.output;

import org.jspecify.annotations.NullMarked;
