/** What every front end shows of a run as a whole. Start reading at {@code RunCard}. */
@NullMarked
package dev.tasuki.runs.view.run;

import org.jspecify.annotations.NullMarked;
