@NullMarked
package dev.tasuki.checkup;

import org.jspecify.annotations.NullMarked;
