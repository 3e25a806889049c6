/** Who requested and approved an action. It keeps its released name for own actions. */
@NullMarked
package dev.tasuki.trust;

import org.jspecify.annotations.NullMarked;
