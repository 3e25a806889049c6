package dev.tasuki.activities.kubernetes.access;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.access.NeededRights.Right;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Asks the API server for the caller's own identity and permissions, as any authenticated user may.
 */
public final class SelfReview {
  private static final String WHO = "/apis/authentication.k8s.io/v1/selfsubjectreviews";

  /** Well below a client's limit on concurrent requests. */
  private static final int AT_ONCE = 8;

  private final KubernetesClient client;

  public SelfReview(KubernetesClient client) {
    this.client = client;
  }

  /** The name of the user; empty where the API server is too old to say. */
  public Optional<String> user() {
    try {
      String answer =
          client.raw(
              WHO,
              "POST",
              Map.of("apiVersion", "authentication.k8s.io/v1", "kind", "SelfSubjectReview"));
      return Optional.ofNullable(answer)
          .map(text -> Json.read(text, JsonNode.class).at("/status/userInfo/username").asText())
          .filter(name -> !name.isEmpty());
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Those of these rights that it has. */
  List<Right> held(Collection<Right> asked) {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().name("self review").factory())) {
      List<CompletableFuture<Optional<Right>>> answers =
          asked.stream()
              .map(right ->
                  CompletableFuture.supplyAsync(
                      () -> Optional.of(right).filter(this::may), threads))
              .toList();
      return answers.stream().flatMap(answer -> answer.join().stream()).toList();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private boolean may(Right right) {
    SelfSubjectAccessReview answer =
        client.authorization().v1().selfSubjectAccessReview().create(review(right));
    return answer.getStatus() != null && Boolean.TRUE.equals(answer.getStatus().getAllowed());
  }

  private static SelfSubjectAccessReview review(Right right) {
    if (right.resource().startsWith("/")) {
      return new SelfSubjectAccessReviewBuilder()
          .withNewSpec()
          .withNewNonResourceAttributes()
          .withPath(right.resource())
          .withVerb(right.verb())
          .endNonResourceAttributes()
          .endSpec()
          .build();
    }
    int slash = right.resource().indexOf('/');
    return new SelfSubjectAccessReviewBuilder()
        .withNewSpec()
        .withNewResourceAttributes()
        .withVerb(right.verb())
        .withGroup(right.group())
        .withNamespace(right.namespace())
        .withName(right.name())
        .withResource(slash < 0 ? right.resource() : right.resource().substring(0, slash))
        .withSubresource(slash < 0 ? null : right.resource().substring(slash + 1))
        .endResourceAttributes()
        .endSpec()
        .build();
  }
}
