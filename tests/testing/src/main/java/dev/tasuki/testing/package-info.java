/**
 * What the tests of all modules share. JUnit finds {@link dev.tasuki.testing.Watchdog} by itself.
 */
@NullMarked
package dev.tasuki.testing;

import org.jspecify.annotations.NullMarked;
