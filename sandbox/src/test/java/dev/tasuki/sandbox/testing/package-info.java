/** Tests of the runner of runbooks' tests. */
@NullMarked
package dev.tasuki.sandbox.testing;

import org.jspecify.annotations.NullMarked;
