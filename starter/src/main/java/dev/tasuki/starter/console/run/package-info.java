/** The page of a run, and the orders that its forms send. */
@NullMarked
package dev.tasuki.starter.console.run;

import org.jspecify.annotations.NullMarked;
