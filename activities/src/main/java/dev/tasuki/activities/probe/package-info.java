/**
 * Probes for HTTP, TCP, TLS, DNS and databases. An unreachable host is a normal result; a probe
 * that tasuki.yml does not allow is an error.
 *
 * <p>Start at {@link dev.tasuki.activities.probe.ProbeHosts}, through which every connection goes.
 */
@NullMarked
package dev.tasuki.activities.probe;

import org.jspecify.annotations.NullMarked;
