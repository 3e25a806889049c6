/**
 * Finds the Service behind a URL among the objects of a cluster. Start with {@link
 * dev.tasuki.diagnosis.url.UrlBackends}.
 */
@NullMarked
package dev.tasuki.diagnosis.url;

import org.jspecify.annotations.NullMarked;
