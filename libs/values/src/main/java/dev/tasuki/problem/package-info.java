/** The errors that an action throws. They keep their released names for own actions. */
@NullMarked
package dev.tasuki.problem;

import org.jspecify.annotations.NullMarked;
