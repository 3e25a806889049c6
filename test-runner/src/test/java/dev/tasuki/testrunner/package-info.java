/** Tests of the runner of runbooks' tests. */
@NullMarked
package dev.tasuki.testrunner;

import org.jspecify.annotations.NullMarked;
