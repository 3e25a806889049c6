/**
 * Asks whether something answers: HTTP, TCP, TLS, DNS and databases. That it does not is an answer.
 * That tasuki.yml does not allow the question is an error.
 *
 * <p>Enter by {@link dev.tasuki.activities.probe.ProbeHosts}, through which every connection goes.
 */
@NullMarked
package dev.tasuki.activities.probe;

import org.jspecify.annotations.NullMarked;
