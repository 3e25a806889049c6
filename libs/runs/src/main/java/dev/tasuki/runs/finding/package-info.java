/** What a diagnosis has found, as a run keeps it. */
@NullMarked
package dev.tasuki.runs.finding;

import org.jspecify.annotations.NullMarked;
