/**
 * The parts of a {@link dev.tasuki.runs.view.RunView}. Their fields are stored, and the API returns
 * them.
 */
@NullMarked
package dev.tasuki.runs.view.parts;

import org.jspecify.annotations.NullMarked;
