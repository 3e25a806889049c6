/**
 * Tests actions without Tasuki, in any test framework. Call a read with a {@link
 * dev.tasuki.sdk.testing.TestContext}, and put a change through {@link
 * dev.tasuki.sdk.testing.Interruptions}.
 */
@NullMarked
package dev.tasuki.sdk.testing;

import org.jspecify.annotations.NullMarked;
