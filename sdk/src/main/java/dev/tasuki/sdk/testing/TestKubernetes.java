package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import java.net.URI;
import java.net.http.HttpClient;

/** An API server that needs no login. */
record TestKubernetes(URI server, HttpClient http) implements Context.Kubernetes {
  @Override
  public String kubeconfig() {
    return """
    apiVersion: v1
    kind: Config
    current-context: test
    clusters: [{name: test, cluster: {server: %s}}]
    users: [{name: test, user: {}}]
    contexts: [{name: test, context: {cluster: test, user: test}}]
    """
        .formatted(Json.of(server.toString()));
  }
}
