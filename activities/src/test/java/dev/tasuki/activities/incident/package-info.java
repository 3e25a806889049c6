/** The handlers of incidents, against incidents that only record what they are told. */
@NullMarked
package dev.tasuki.activities.incident;

import org.jspecify.annotations.NullMarked;
