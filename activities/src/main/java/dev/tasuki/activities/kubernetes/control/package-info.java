/** Who else controls a field of an object, and where a change has to be made so that it stays. */
@NullMarked
package dev.tasuki.activities.kubernetes.control;

import org.jspecify.annotations.NullMarked;
