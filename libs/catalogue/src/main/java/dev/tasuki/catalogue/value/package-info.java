/** Checks and completes the inputs and answers of actions by their contracts. */
@NullMarked
package dev.tasuki.catalogue.value;

import org.jspecify.annotations.NullMarked;
