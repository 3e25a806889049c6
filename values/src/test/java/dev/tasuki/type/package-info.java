@NullMarked
package dev.tasuki.type;

import org.jspecify.annotations.NullMarked;
