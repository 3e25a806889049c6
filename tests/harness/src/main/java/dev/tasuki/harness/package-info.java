/**
 * Helpers of integration tests and benchmarks. {@link dev.tasuki.harness.TestTools} fetches the
 * programs that only they need.
 */
@NullMarked
package dev.tasuki.harness;

import org.jspecify.annotations.NullMarked;
