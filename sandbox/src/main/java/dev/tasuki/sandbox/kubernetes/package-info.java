/**
 * A fake Kubernetes API, sufficient to drain nodes and to roll out Deployments, with Tasuki or with
 * kubectl. It has in-memory resources, patches, preconditions, watches, evictions that respect
 * disruption budgets, and small controllers that terminate, replace and schedule pods.
 *
 * <p>Start at {@link dev.tasuki.sandbox.kubernetes.FakeKubernetes}. It is not conformant: it
 * validates only workloads, and refuses protobuf and server-side apply.
 */
@NullMarked
package dev.tasuki.sandbox.kubernetes;

import org.jspecify.annotations.NullMarked;
