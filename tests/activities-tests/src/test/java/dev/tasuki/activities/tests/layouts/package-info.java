/**
 * Generates repositories as teams lay them out, with one bad edit among harmless ones, and renders
 * them without Tasuki's code. Start reading at {@link
 * dev.tasuki.activities.tests.layouts.RandomHistory}.
 */
@NullMarked
package dev.tasuki.activities.tests.layouts;

import org.jspecify.annotations.NullMarked;
