/** Tests of the reading of runbooks' tests. */
@NullMarked
package dev.tasuki.runbook.testing;

import org.jspecify.annotations.NullMarked;
