/**
 * The web console, rendered on the server from the templates in {@code src/main/jte}. Each page has
 * a package with its routes, which call the same services as the API. Start at {@link
 * dev.tasuki.starter.console.Visits}.
 */
@NullMarked
package dev.tasuki.starter.console;

import org.jspecify.annotations.NullMarked;
