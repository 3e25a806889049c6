/** The hands of incidents, against incidents that only record what they are told. */
@NullMarked
package dev.tasuki.incidenthand;

import org.jspecify.annotations.NullMarked;
