/** What keeps runs from acting: pauses, freezes, breakers and locks; and last night's readiness. */
@NullMarked
package dev.tasuki.starter.console.status;

import org.jspecify.annotations.NullMarked;
