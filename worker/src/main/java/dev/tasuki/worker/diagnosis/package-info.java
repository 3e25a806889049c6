/**
 * {@code tasuki diagnose}: the rules of the module {@code diagnosis} from a terminal, without
 * Temporal. Start with {@link DiagnoseApplication}.
 */
@NullMarked
package dev.tasuki.worker.diagnosis;

import org.jspecify.annotations.NullMarked;
