/** Writes alerts as their sources would. Enter by {@link dev.tasuki.sandbox.alert.SourcePost}. */
@NullMarked
package dev.tasuki.sandbox.alert;

import org.jspecify.annotations.NullMarked;
