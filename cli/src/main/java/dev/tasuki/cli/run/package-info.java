/** Commands that start, show, approve and steer runs. */
@NullMarked
package dev.tasuki.cli.run;

import org.jspecify.annotations.NullMarked;
