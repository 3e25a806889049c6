package dev.tasuki.activities.plugin;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;

/** The parts of the worker from which an action's context gets its clients and secrets. */
public record ContextSources(
    KubernetesClients clusters, AwsCalls aws, Outbound outbound, Secrets secrets) {}
