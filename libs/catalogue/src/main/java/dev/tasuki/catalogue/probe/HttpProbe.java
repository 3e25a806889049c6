package dev.tasuki.catalogue.probe;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Secret;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;
import java.util.Optional;

/**
 * {@code http.probe}: one GET or HEAD to an address that tasuki.yml allows, without following
 * redirects to others. That it does not answer is an answer: {@code reachable} is false.
 */
public final class HttpProbe {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("http.probe", Input.class, Output.class)
          .summary("Sends an HTTP request and checks the response.")
          .integration("egress: addresses that tasuki.yml allows")
          .manual(
              "curl --silent --show-error --max-time ${input.timeout} --write-out '%{http_code}' ${input.url}")
          .build();

  private HttpProbe() {}

  /** Methods that change nothing. */
  public enum Method {
    GET,
    HEAD
  }

  public record Input(
      @Describe(value = "The address.", example = "https://shop.example.com/healthz")
          @Bounds(pattern = "https?://[^\\s]+", max = "2000")
          String url,
      @Describe(value = "How to ask.", example = "GET") @Preset("GET") Method method,
      @Describe(value = "How long the answer may take.", example = "5s")
          @Preset("5s")
          @Bounds(min = "1s", max = "15s")
          Duration timeout,
      @Describe(value = "Reference to a token to send.", example = "secret:env/PROBE_TOKEN")
          @Secret
          @Bounds(max = "250")
          Optional<String> bearer) {}

  @TypeName("probe.HttpProbe.Output")
  public record Output(
      @Describe(value = "It answered with 200 to 299.", example = "true") boolean ok,
      @Describe(value = "It answered.", example = "true") boolean reachable,
      @Describe(value = "The status; 0 if it did not answer.", example = "200") long status,
      @Describe(value = "How long the answer took, in milliseconds.", example = "41") long millis,
      @Describe(value = "The beginning of a text answer.", example = "ok") @Bounds(max = "4096")
          String body,
      @Describe(
              value = "Why there was no answer; empty if there was.",
              example = "connection refused")
          @Bounds(max = "512")
          String error,
      @Describe(
              value = "Where a redirect points, without its query; it is not followed.",
              example = "https://shop.example.com/login")
          @Bounds(max = "512")
          String location) {}
}
