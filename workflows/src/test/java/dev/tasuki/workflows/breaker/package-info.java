@NullMarked
package dev.tasuki.workflows.breaker;

import org.jspecify.annotations.NullMarked;
