/**
 * Reads the scenario files of drills. What depends on an installation, such as whether a target is
 * marked for drills, is judged by the starter and again by the worker.
 */
@NullMarked
package dev.tasuki.incident.scenario;

import org.jspecify.annotations.NullMarked;
