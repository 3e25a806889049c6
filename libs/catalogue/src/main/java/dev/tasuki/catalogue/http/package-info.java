/**
 * Requests to a team's own HTTP APIs. Start at {@link dev.tasuki.catalogue.http.HttpRequest}: its
 * contract is the only one whose risk and repeat class come from {@code tasuki.yml}.
 */
@NullMarked
package dev.tasuki.catalogue.http;

import org.jspecify.annotations.NullMarked;
