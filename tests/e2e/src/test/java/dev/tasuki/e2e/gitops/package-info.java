/**
 * Tasuki beside the real Argo CD, Flux, Helm, Gitea, KEDA and Argo Rollouts, on real nodes. A team
 * deploys a fault, and its responders do what Tasuki proposes. Start reading at {@link
 * dev.tasuki.e2e.gitops.ArgoCdAndHelmIT}, and then at {@link dev.tasuki.e2e.gitops.Outage}.
 */
@NullMarked
package dev.tasuki.e2e.gitops;

import org.jspecify.annotations.NullMarked;
