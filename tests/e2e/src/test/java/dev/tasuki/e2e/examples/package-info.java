/** Runs the runbooks of {@code docs/examples/scripts}, unchanged, and checks their effects. */
@NullMarked
package dev.tasuki.e2e.examples;

import org.jspecify.annotations.NullMarked;
