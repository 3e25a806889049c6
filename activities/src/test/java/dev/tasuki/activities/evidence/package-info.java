@NullMarked
package dev.tasuki.activities.evidence;

import org.jspecify.annotations.NullMarked;
