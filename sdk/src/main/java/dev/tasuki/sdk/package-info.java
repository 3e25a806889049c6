/** The API for a team's own actions. */
@NullMarked
package dev.tasuki.sdk;

import org.jspecify.annotations.NullMarked;
