/** What an action handler is given and answers. They keep their released names for own actions. */
@NullMarked
package dev.tasuki.attempt;

import org.jspecify.annotations.NullMarked;
