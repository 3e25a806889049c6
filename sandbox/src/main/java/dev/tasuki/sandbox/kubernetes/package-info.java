/**
 * A fake Kubernetes API, sufficient to inspect and drain nodes. It has in-memory resources,
 * patches, preconditions, evictions that respect disruption budgets, and a small controller that
 * terminates, replaces and schedules pods.
 *
 * <p>Start at {@link dev.tasuki.sandbox.kubernetes.FakeKubernetes}. It is not conformant: requests
 * that the shipped actions do not use get a 404 or 405 Status.
 */
@NullMarked
package dev.tasuki.sandbox.kubernetes;

import org.jspecify.annotations.NullMarked;
