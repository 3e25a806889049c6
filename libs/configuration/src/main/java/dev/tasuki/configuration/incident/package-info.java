/** Incidents and service tiers in tasuki.yml. */
@NullMarked
package dev.tasuki.configuration.incident;

import org.jspecify.annotations.NullMarked;
