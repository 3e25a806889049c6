/** Checks that every entry names the same fix for a recorded fault. */
@NullMarked
package dev.tasuki.e2e.fixes;

import org.jspecify.annotations.NullMarked;
