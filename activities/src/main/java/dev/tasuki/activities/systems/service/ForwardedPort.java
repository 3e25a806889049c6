package dev.tasuki.activities.systems.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.ByteStreams;
import dev.tasuki.activities.kubernetes.read.ApiCalls;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends requests to one ready pod of a Service by port forwarding. It opens no local port, which
 * other users of the machine could use.
 */
record ForwardedPort(KubernetesClient client, ServiceAddress service, String pod, int port)
    implements JsonEndpoint {
  private static final int LONGEST_HEAD = 16 * 1024;
  private static final Pattern LENGTH = Pattern.compile("(?im)^Content-Length: *(\\d{1,18})");
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");

  static ForwardedPort to(KubernetesClient client, ServiceAddress address) {
    Optional<ApiObject> service =
        new ObjectReads(client)
            .get(ObjectReads.SERVICE, address.namespace(), address.name())
            .map(ApiObject::new);
    JsonNode target =
        service.stream()
            .flatMap(one -> one.list("/spec/ports").stream())
            .filter(port -> port.path("port").asInt() == address.port())
            .map(port -> port.path(port.has("targetPort") ? "targetPort" : "port"))
            .findFirst()
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_INVALID, Text.of("service-route.no-service")));
    for (ApiObject pod : ServicePods.of(client, service.orElseThrow())) {
      Optional<Integer> port = portOf(pod, target);
      if (port.isPresent()
          && pod.deleted().isEmpty()
          && pod.condition("Ready", "True").isPresent()) {
        return new ForwardedPort(client, address, pod.name(), port.get());
      }
    }
    throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("service-route.no-pod"));
  }

  private static Optional<Integer> portOf(ApiObject pod, JsonNode target) {
    if (target.isNumber()) {
      return Optional.of(target.asInt());
    }
    return pod.list("/spec/containers").stream()
        .flatMap(container -> container.path("ports").valueStream())
        .filter(port -> port.path("name").equals(target))
        .map(port -> port.path("containerPort").asInt())
        .findFirst();
  }

  @Override
  public JsonNode get(String path) {
    URI forward =
        ApiCalls.uri(
            client,
            "/api/v1/namespaces/%s/pods/%s/portforward?ports=%s"
                .formatted(service.namespace(), pod, port));
    // The answer to HTTP/1.0 is never chunked.
    String request =
        "GET "
            + service.prefix()
            + path
            + " HTTP/1.0\r\nHost: "
            + service.host()
            + "\r\nAccept: application/json\r\n\r\n";
    try (InputStream answer = ForwardedStream.exchange(client, forward, request)) {
      return read(answer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonNode read(InputStream answer) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.length() < LONGEST_HEAD && head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = answer.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    Matcher status = STATUS.matcher(head);
    if (!status.lookingAt()) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("service-route.not-json"));
    }
    // Not every container runtime passes on at once that the server has closed the connection.
    Matcher length = LENGTH.matcher(head);
    return ServiceAnswers.read(
        Integer.parseInt(status.group(1)),
        length.find() ? ByteStreams.limit(answer, Long.parseLong(length.group(1))) : answer);
  }
}
