/**
 * Tests of the client and the guard, against servers of their own. Enter by {@code
 * SystemClientTest}.
 */
@NullMarked
package dev.tasuki.activities.outbound;

import org.jspecify.annotations.NullMarked;
