/** Tests of {@code dev.tasuki.values.problem}. */
@NullMarked
package dev.tasuki.values.problem;

import org.jspecify.annotations.NullMarked;
