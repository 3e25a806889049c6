@NullMarked
package dev.tasuki.activities.script.output;

import org.jspecify.annotations.NullMarked;
