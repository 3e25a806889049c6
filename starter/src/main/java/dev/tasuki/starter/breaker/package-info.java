/** Asks the breaker of a target whether an alert may start a run. */
@NullMarked
package dev.tasuki.starter.breaker;

import org.jspecify.annotations.NullMarked;
