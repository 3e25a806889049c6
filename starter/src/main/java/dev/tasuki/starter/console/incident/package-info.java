/** The list of incidents, the page of one, and its report. */
@NullMarked
package dev.tasuki.starter.console.incident;

import org.jspecify.annotations.NullMarked;
