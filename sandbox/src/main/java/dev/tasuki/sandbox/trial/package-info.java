/** Keeps a released main class. The code is in {@code dev.tasuki.testrunner}. */
@NullMarked
package dev.tasuki.sandbox.trial;

import org.jspecify.annotations.NullMarked;
