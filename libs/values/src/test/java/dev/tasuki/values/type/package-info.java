@NullMarked
package dev.tasuki.values.type;

import org.jspecify.annotations.NullMarked;
