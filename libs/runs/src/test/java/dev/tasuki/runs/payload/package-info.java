@NullMarked
package dev.tasuki.runs.payload;

import org.jspecify.annotations.NullMarked;
