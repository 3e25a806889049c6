/** What a diagnosis has found, as a run keeps it, and what every front end shows of it. */
@NullMarked
package dev.tasuki.runs.finding;

import org.jspecify.annotations.NullMarked;
