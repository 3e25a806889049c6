package dev.tasuki.configuration.installation;

import java.util.Optional;

/**
 * What the command line passes to {@link Program#DIAGNOSE}, as JSON.
 *
 * @param namespace absent to judge the file {@code snapshot}, and read no cluster
 * @param of kind and name; empty for the whole namespace
 */
public record DiagnoseRequest(
    Optional<String> namespace,
    String of,
    Optional<String> snapshot,
    Optional<String> kubeconfig,
    Optional<String> context,
    boolean json) {}
