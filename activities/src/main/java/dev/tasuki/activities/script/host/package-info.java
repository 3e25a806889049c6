/** Finds the hosts of a runner, for SSH and Systems Manager. */
@NullMarked
package dev.tasuki.activities.script.host;

import org.jspecify.annotations.NullMarked;
