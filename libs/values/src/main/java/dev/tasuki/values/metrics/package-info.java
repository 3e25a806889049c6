/** The units in which metrics are shown. */
@NullMarked
package dev.tasuki.values.metrics;

import org.jspecify.annotations.NullMarked;
