/** Whole runs of the shipped runbooks. Begin with {@link dev.tasuki.e2e.library.ScenariosIT}. */
@NullMarked
package dev.tasuki.e2e.library;

import org.jspecify.annotations.NullMarked;
