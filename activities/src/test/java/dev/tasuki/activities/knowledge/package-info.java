/** Freezes, runbooks and services, from files and a fake for Backstage. */
@NullMarked
package dev.tasuki.activities.knowledge;

import org.jspecify.annotations.NullMarked;
