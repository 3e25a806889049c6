/**
 * {@code http.request}: a team's own APIs. Start at {@link
 * dev.tasuki.activities.systems.http.HttpRequestHandler}.
 */
@NullMarked
package dev.tasuki.activities.systems.http;

import org.jspecify.annotations.NullMarked;
