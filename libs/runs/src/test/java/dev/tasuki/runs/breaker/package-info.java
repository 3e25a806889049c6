@NullMarked
package dev.tasuki.runs.breaker;

import org.jspecify.annotations.NullMarked;
