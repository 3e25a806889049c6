/**
 * Compares pasted commands with the real kubectl and AWS CLI. Start at {@link
 * dev.tasuki.activities.tests.pasted.PastedLinesIT}.
 */
@NullMarked
package dev.tasuki.activities.tests.pasted;

import org.jspecify.annotations.NullMarked;
